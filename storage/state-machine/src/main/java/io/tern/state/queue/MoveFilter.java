package io.tern.state.queue;

import io.tern.state.Bytes;
import java.util.List;

/**
 * What a {@link MoveTask} has that takes only some messages. The rules cannot read messages, so the
 * leader searches them, and proposes each step as a TakeOut.
 *
 * @param search encoded like a message, and opaque to the rules; empty once the task has ended
 * @param deletes whether the matches are deleted instead of moved
 * @param cursor the messages up to this number have been dealt with
 * @param skipped the matches that stay in the queue
 */
public record MoveFilter(
    Bytes search,
    boolean deletes,
    boolean takesInFlight,
    boolean recordsSource,
    long cursor,
    long lookedAt,
    long skipped) {

  /**
   * The stretch of the queue that the leader has searched.
   *
   * @param after where the cursor must stand; otherwise the step is outdated
   * @param upTo the end of the stretch
   * @param withoutDestination the numbers of the matches that have nowhere to go
   * @param failure why the task cannot go on; empty if it can
   */
  public record Step(
      String taskId,
      long after,
      long upTo,
      long lookedAt,
      List<Long> withoutDestination,
      String failure) {}

  public MoveFilter advanced(long newCursor, long moreLookedAt, long moreSkipped) {
    return new MoveFilter(
        search,
        deletes,
        takesInFlight,
        recordsSource,
        newCursor,
        lookedAt + moreLookedAt,
        skipped + moreSkipped);
  }

  /** The search may name a person, and the queue remembers its last tasks for a long time. */
  MoveFilter withoutSearch() {
    return new MoveFilter(
        Bytes.EMPTY, deletes, takesInFlight, recordsSource, cursor, lookedAt, skipped);
  }
}
