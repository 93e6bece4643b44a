package io.tern.state.limits;

import io.tern.state.MoveTarget;
import io.tern.state.QueueName;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * What of a queue's definition its partition needs, in the units the rules use.
 *
 * @param redrive where messages go that are received too often, or null
 * @param isPaused whether receives find nothing
 */
public record QueueSettings(
    QueueName name,
    long visibilityMillis,
    long delayMillis,
    long retentionMillis,
    boolean fifo,
    @Nullable Redrive redrive,
    boolean isPaused,
    @Nullable RetryBackoff backoff) {

  public QueueSettings(
      QueueName name,
      long visibilityMillis,
      long delayMillis,
      long retentionMillis,
      boolean fifo,
      @Nullable Redrive redrive) {
    this(
        name,
        visibilityMillis,
        delayMillis,
        retentionMillis,
        fifo,
        redrive,
        /* isPaused= */ false,
        null);
  }

  /** Begins the name of a deleted queue that is kept for an undelete. */
  public static final String DELETED_PREFIX = "deleted/";

  /** Begins the name of a subscription's queue. No caller can give a name with a slash. */
  public static final String DELIVERY_PREFIX = "sns/";

  /** A dead-letter queue that exists, and how many receives a message may have. */
  public record Redrive(MoveTarget target, int maxReceiveCount) {}

  /** The settings that follow from a queue's stored attributes and the defaults. */
  public static QueueSettings of(
      QueueName name,
      SortedMap<String, String> attributes,
      @Nullable Redrive redrive,
      @Nullable RetryBackoff backoff) {
    return new QueueSettings(
        name,
        millis(attributes, QueueAttributes.VISIBILITY_TIMEOUT),
        millis(attributes, QueueAttributes.DELAY_SECONDS),
        millis(attributes, QueueAttributes.MESSAGE_RETENTION_PERIOD),
        attributes.containsKey(QueueAttributes.FIFO_QUEUE),
        redrive,
        attributes.containsKey(QueueAttributes.PAUSED_UNTIL),
        backoff);
  }

  public boolean isDeleted() {
    return name.name().startsWith(DELETED_PREFIX);
  }

  /** How long a receive hides a message that has had so many receives here, with this one. */
  public long hiddenMillis(long visibilityMillis, int receives) {
    return backoff == null ? visibilityMillis : backoff.hiddenMillis(visibilityMillis, receives);
  }

  /**
   * A subscription's queue has no such limit. Its deliveries are in flight while they wait for a
   * retry, and the backlog of one recipient must not keep those of the others from being received.
   */
  public int mostInFlight() {
    return name.name().startsWith(DELIVERY_PREFIX) ? Integer.MAX_VALUE : Limits.IN_FLIGHT_MESSAGES;
  }

  private static long millis(SortedMap<String, String> attributes, String name) {
    return 1_000 * QueueAttributes.number(attributes, name);
  }
}
