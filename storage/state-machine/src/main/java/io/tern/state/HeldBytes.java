package io.tern.state;

import java.util.Map;
import java.util.SortedMap;

/**
 * What parts of an index take of a node's memory, as measured on a 64-bit JVM with compact headers;
 * {@code HeldBytesTest} measures again. Each figure includes what maps and orders need for the
 * part. A node refuses what would make it hold more than its heap can.
 */
public final class HeldBytes {

  /** A queue without messages: its index, its places among others, its gauge at the leader. */
  public static final int QUEUE = 1_300;

  /** A message that is more than ready: delayed, in flight, received before. */
  public static final int TOUCHED = 80;

  /** What a message that came from another queue has besides. */
  public static final int ARRIVAL = 48;

  /** A group, without its name and its messages. */
  public static final int GROUP = 48;

  /** A group of a standard queue that may be noisy, with the longest name. */
  public static final int SUSPECT = 200;

  /** A topic in one partition. */
  public static final int TOPIC = 600;

  /** A queue that has notifications of a topic. */
  public static final int HOLDER = 400;

  /** A replay. */
  public static final int REPLAY = 200;

  /** What waits in an outbox, and what of it is a target of a published message. */
  public static final int CROSSING = 280;

  public static final int TARGET = 64;

  /** A definition in the catalogue and in the mirror, without its texts. */
  public static final int DEFINITION = 700;

  private static final int TEXT = 40;
  private static final int ENTRY = 40;

  private HeldBytes() {}

  /** A text; one beyond Latin-1 has two bytes for each character. */
  public static long of(String text) {
    int length = text.length();
    for (int i = 0; i < length; i++) {
      if (text.charAt(i) > 0xFF) {
        return TEXT + 2L * length;
      }
    }
    return TEXT + (long) length;
  }

  /**
   * An estimate for a long filter policy, whose values become objects. Usual ones count nothing.
   */
  public static long ofParsedFilter(String policy) {
    return 16L * Math.max(0, policy.length() - 1_024);
  }

  /** Attributes or tags. */
  public static long of(SortedMap<String, String> texts) {
    long bytes = 0;
    for (Map.Entry<String, String> entry : texts.entrySet()) {
      bytes += ENTRY + of(entry.getKey()) + of(entry.getValue());
    }
    return bytes;
  }
}
