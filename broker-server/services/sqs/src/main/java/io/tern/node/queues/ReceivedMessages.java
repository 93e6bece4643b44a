package io.tern.node.queues;

import io.tern.disk.StoredMessage;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.Delivery;
import io.tern.state.QueueId;
import io.tern.state.limits.ErrorCode;
import java.util.List;

/** What a receive brought: messages, perhaps none, or a rejection. */
public sealed interface ReceivedMessages {

  /**
   * The messages now hidden for this receiver.
   *
   * @param part the part of the queue that they are in, which their numbers count for
   * @param onlyNoisyWait whether messages of noisy groups are left in that part, and no others
   */
  record Messages(QueueId part, List<Message> messages, boolean onlyNoisyWait)
      implements ReceivedMessages {
    public Messages(QueueId part, List<Message> messages) {
      this(part, messages, false);
    }

    public static Messages none(QueueId part) {
      return new Messages(part, List.of());
    }

    /** Whether no content was left out. */
    public boolean isWhole() {
      for (Message message : messages) {
        if (message.omittedBytes() > 0) {
          return false;
        }
      }
      return true;
    }

    /** The commands that make them visible again at once. */
    public List<Command.ChangeVisibility> givenBack() {
      return messages.stream()
          .map(Message::delivery)
          .map(each -> new Command.ChangeVisibility(part, each.number(), each.receiveCount(), 0))
          .toList();
    }
  }

  /** Nothing was done, and why. */
  record Refused(ErrorCode code, String detail) implements ReceivedMessages {}

  /**
   * One message with what the receive made of it.
   *
   * @param omittedBytes the size of its content if that was left out, else 0
   */
  record Message(Delivery delivery, StoredMessage stored, int omittedBytes) {
    public Message(Delivery delivery, StoredMessage stored) {
      this(delivery, stored, 0);
    }

    int contentBytes() {
      return omittedBytes + stored.plainContent().size();
    }

    Message withoutContent() {
      return new Message(delivery, MessageBodies.with(stored, Bytes.EMPTY), contentBytes());
    }
  }
}
