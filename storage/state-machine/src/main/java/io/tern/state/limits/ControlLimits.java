package io.tern.state.limits;

/** The numbers of pauses, deleted queues and the audit trail. */
public final class ControlLimits {
  /** The longest pause that ends by itself: no message is retained for longer. */
  public static final long PAUSE_SECONDS = Limits.RETENTION_SECONDS;

  /** How long a queue that was deleted with messages is kept. */
  public static final long KEPT_MILLIS = 86_400_000;

  /**
   * Deleted queues that the cluster keeps. One more erases an old one, of its own account if any.
   */
  public static final int KEPT_QUEUES = 10_000;

  /** Queues that one tick resumes or erases, and that one round erases to make room. */
  public static final int DUE_QUEUES = 100;

  /** Changes that the audit trail keeps; the oldest are forgotten. */
  public static final int AUDIT_EVENTS = 100_000;

  /** Characters of each text of such a change. */
  public static final int AUDIT_CHARACTERS = 300;

  /** Changes that wait in a node for the trail's partition. Further ones are only in its log. */
  public static final int WAITING_AUDIT_EVENTS = 5_000;

  /** Changes in one command, and in one answer. */
  public static final int AUDIT_PAGE = 200;

  /** Changes that one call looks at; it says where the next goes on. */
  public static final int AUDIT_ROWS = 5_000;

  /** The pause between two commands of one node to the trail, so that a burst shares them. */
  public static final long AUDIT_PAUSE_MILLIS = 200;

  private ControlLimits() {}
}
