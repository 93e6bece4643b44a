package io.tern.node.events;

/** The limits of EventBridge. They are AWS's, unless they say otherwise. */
final class EventsLimits {
  /** For an account in a region. AWS allows as many rules on each bus. */
  static final int BUSES = 100;

  static final int RULES = 2_000;

  static final int TARGETS = 5;
  static final int POLICY_CHARACTERS = 10_240;

  /** Of one PutEvents. */
  static final int ENTRIES = 10;

  static final int REQUEST_BYTES = 1 << 20;

  /** What a target gets: the largest event with its envelope. This limit is Tern's. */
  static final int PAYLOAD_BYTES = REQUEST_BYTES + (64 << 10);

  /** A larger request reserves memory first. This limit is Tern's. */
  static final int SMALL_REQUEST_BYTES = 8 << 10;

  /** A larger fan-out reserves memory first. This limit is Tern's. */
  static final int SMALL_FAN_OUT_BYTES = 8 << 10;

  /**
   * The whole copies of one event, which are stored before a client gives up. This limit is Tern's.
   */
  static final long FAN_OUT_BYTES = 512 << 20;

  /** The earlier ARNs that a target remembers, for redrives. */
  static final int FORMER_ARNS = 4;

  private EventsLimits() {}

  /**
   * What a template may make of an event. All targets of a scheduled rule must fit into one commit.
   */
  static long transformedBytes(int eventCharacters) {
    return Math.min(PAYLOAD_BYTES, (128 << 10) + 100L * eventCharacters);
  }
}
