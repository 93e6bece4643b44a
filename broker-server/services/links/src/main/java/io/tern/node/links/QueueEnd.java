package io.tern.node.links;

import io.tern.node.memory.Reservation;
import io.tern.node.outbound.Outcome;
import io.tern.proto.sqs.Message;
import java.util.List;

/** The source or the target of a link: a local or a remote queue. Every method blocks. */
interface QueueEnd {
  /**
   * Receives messages with all their attributes, and hides them for a while.
   *
   * @param most for one request; a local FIFO queue may be asked several times
   * @param memory for a large response of a remote
   */
  List<SourceMessage> receive(int most, int waitSeconds, Reservation memory) throws LinkFailure;

  /** Sends up to ten messages, and says for each what became of it. */
  List<Outcome> send(List<OutgoingMessage> batch) throws LinkFailure;

  /** Deletes received messages, and returns those whose receipt was no longer valid. */
  List<Message> delete(List<Message> messages) throws LinkFailure;

  /** Hides received messages for so long from now; false if a receipt was no longer valid. */
  boolean hide(List<Message> messages, int seconds) throws LinkFailure;

  /** The messages that are visible, in flight or delayed. */
  long count() throws LinkFailure;

  /** Ends the receives that are waiting, if that can be done without losing sight of a message. */
  default void endPolls() {}
}
