package io.tern.state.limits;

/** The numbers of browsing, searching and taking out messages, beside {@link GrpcLimits}. */
public final class BrowseLimits {
  /** Messages that one call looks at; it says where the next goes on. */
  public static final int BROWSE_ROWS = 20_000;

  /** Bytes of messages after which a call looks at no further one. */
  public static final long BROWSE_BYTES = 64 * 1_048_576L;

  /** The time after which a call looks at no further message. */
  public static final long BROWSE_MILLIS = 1_000;

  /** Calls that one node works on at once; more are refused, and may be tried again. */
  public static final int BROWSE_CALLS = 16;

  /** Messages that a call looks at before another has its turn. */
  public static final int BROWSE_TURN_ROWS = 64;

  /** Characters of what is searched for. */
  public static final int SEARCH_CHARACTERS = 256;

  /** Objects, arrays and texts within each other that the path of a search leads through. */
  public static final int SEARCH_DEPTH = 64;

  /** Messages that one call names by their numbers. */
  public static final int CHOSEN_MESSAGES = 100;

  /**
   * Log entries in a row that may move none of a call's messages, because their outbox is full or
   * other commands have moved enough.
   */
  public static final int MOVE_ENTRIES = 200;

  /** How long such a call waits before each further entry while an outbox is full. */
  public static final int MOVE_PAUSE_MILLIS = 25;

  /**
   * After this time such a call begins no further read or entry, and names the messages that are
   * left. It must answer within {@link Limits#EXCHANGE_MILLIS}, or nobody learns what it has moved.
   */
  public static final long MOVE_MILLIS = 15_000;

  private BrowseLimits() {}
}
