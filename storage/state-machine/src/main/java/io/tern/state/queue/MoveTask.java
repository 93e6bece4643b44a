package io.tern.state.queue;

import io.tern.state.MoveTarget;
import org.jspecify.annotations.Nullable;

/**
 * A move of a dead-letter queue's messages and how far it got.
 *
 * @param destination where all messages go, or null for each to where it came from
 * @param perSecond how many messages a second, 0 when the server decides
 * @param moved how many have left the queue
 * @param toMove how many there were at the start
 * @param lastNumber messages above this number came later and are left alone
 * @param startedMillis wall clock
 * @param failureReason empty unless it failed
 * @param filter null if the task takes every message
 */
public record MoveTask(
    String taskId,
    @Nullable MoveTarget destination,
    int perSecond,
    Status status,
    long moved,
    long toMove,
    long lastNumber,
    long startedMillis,
    String failureReason,
    @Nullable MoveFilter filter) {

  public MoveTask(
      String taskId,
      @Nullable MoveTarget destination,
      int perSecond,
      Status status,
      long moved,
      long toMove,
      long lastNumber,
      long startedMillis,
      String failureReason) {
    this(
        taskId,
        destination,
        perSecond,
        status,
        moved,
        toMove,
        lastNumber,
        startedMillis,
        failureReason,
        null);
  }

  /** The reason when a destination is not there; the code that AWS names. */
  public static final String NO_DESTINATION = "AWS.SimpleQueueService.NonExistentQueue";

  /** The reason when a message was sent to the queue directly and no destination was given. */
  public static final String NO_SOURCE = "CouldNotDetermineMessageSource";

  /** Why a second task is refused. */
  public static final String ALREADY_RUNNING =
      "There is already a task running. Only one active task is allowed for a source queue arn at a"
          + " given time.";

  /** How a task stands; the names are those of the API. */
  public enum Status {
    RUNNING,
    COMPLETED,
    CANCELLED,
    FAILED
  }

  public boolean isRunning() {
    return status == Status.RUNNING;
  }

  /** The same task with so many more messages moved. */
  public MoveTask advanced(long more) {
    return advanced(more, filter);
  }

  /** The same, with the filter as it stands after them. */
  public MoveTask advanced(long more, @Nullable MoveFilter next) {
    return with(status, moved + more, failureReason, next);
  }

  /** The same task at its end. */
  public MoveTask ended(Status end, String reason) {
    return with(end, moved, reason, filter == null ? null : filter.withoutSearch());
  }

  /** The same task in two parts of a queue, as one: it runs while any part of it does. */
  public MoveTask plus(MoveTask other) {
    Status both =
        isRunning() || other.isRunning()
            ? Status.RUNNING
            // They stand in the order of what a reader must know first.
            : status.compareTo(other.status) > 0 ? status : other.status;
    return new MoveTask(
        taskId,
        destination,
        perSecond + other.perSecond,
        both,
        moved + other.moved,
        toMove + other.toMove,
        lastNumber,
        Math.min(startedMillis, other.startedMillis),
        failureReason.isEmpty() ? other.failureReason : failureReason,
        filter == null || other.filter == null
            ? filter
            : filter.advanced(filter.cursor(), other.filter.lookedAt(), other.filter.skipped()));
  }

  private MoveTask with(
      Status newStatus, long newMoved, String reason, @Nullable MoveFilter newFilter) {
    return new MoveTask(
        taskId,
        destination,
        perSecond,
        newStatus,
        newMoved,
        toMove,
        lastNumber,
        startedMillis,
        reason,
        newFilter);
  }
}
