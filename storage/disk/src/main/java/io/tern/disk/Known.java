package io.tern.disk;

import com.google.protobuf.Message;
import java.util.Set;

/**
 * Refuses a message that holds fields this version does not know: skipping them in the log would
 * make this replica differ from those that know them. Used by the codecs.
 */
final class Known {

  /** The same message. */
  static <M extends Message> M all(M message) {
    if (!message.getUnknownFields().isEmpty()) {
      throw refusal(
          message.getDescriptorForType().getName(), message.getUnknownFields().asMap().keySet());
    }
    return message;
  }

  static UnreadableBytes refusal(String message, Set<Integer> fields) {
    return new UnreadableBytes(message + " has fields this version does not know: " + fields);
  }

  private Known() {}
}
