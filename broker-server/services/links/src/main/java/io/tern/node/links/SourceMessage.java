package io.tern.node.links;

import io.tern.proto.sqs.Message;
import java.util.Optional;

/**
 * A message that a link has received. That of a local queue stays there until memory is reserved
 * for it.
 */
interface SourceMessage {
  /** Enough of the message to hide it: at least its receipt handle and its group. */
  Message receipt();

  int bytes();

  /** The whole message; empty if it has left its queue. It blocks. */
  Optional<Message> read() throws LinkFailure;

  /** Frees its memory. False if that is impossible, because it could not be read again. */
  boolean unload();
}
