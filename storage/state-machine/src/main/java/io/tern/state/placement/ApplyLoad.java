package io.tern.state.placement;

import io.tern.state.QueueId;
import java.util.Collections;
import java.util.SortedMap;

/**
 * How busy a partition's apply thread is. All figures are shares of that thread's time.
 *
 * @param ofQueues the part of {@code busy} that each of the largest queues causes
 * @param ofOthers the part that is known not to follow any queue, such as that of streams
 */
public record ApplyLoad(double busy, SortedMap<QueueId, Double> ofQueues, double ofOthers) {

  public static final ApplyLoad NONE = new ApplyLoad(0, Collections.emptySortedMap(), 0);

  /** What the queue causes, or else an even share of what no known source causes. */
  double of(QueueId queue, int queues) {
    Double known = ofQueues.get(queue);
    if (known != null) {
      return known;
    }
    double named = ofQueues.values().stream().mapToDouble(Double::doubleValue).sum();
    return Math.max(0, busy - ofOthers - named) / Math.max(1, queues - ofQueues.size());
  }
}
