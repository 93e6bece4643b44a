package io.tern.node.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.tern.node.metrics.QueueReading.Name;
import io.tern.node.metrics.ResourceMeters.Reading;
import io.tern.node.metrics.ResourceMeters.Value;
import io.tern.state.limits.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/**
 * The meters of queues under the names of CloudWatch. The heaviest queues have series of their own,
 * all others are one. Used by one thread.
 */
public final class QueueMeters {
  private static final Name OTHERS = new Name("", MeterName.OTHERS);

  private final ResourceMeters meters;
  private Set<Name> shown = Set.of();

  public QueueMeters(MeterRegistry registry) {
    this.meters =
        new ResourceMeters(registry, List.of("account", "queue"), Limits.METERED_QUEUES + 1);
  }

  /**
   * Takes a reading of every queue that is led here; those that are missing are shown no more.
   *
   * @param oldestAgeSeconds of a queue that has messages; asked only for those that are shown
   */
  public void show(List<QueueReading> readings, ToDoubleFunction<Name> oldestAgeSeconds) {
    shown = ShownQueues.choose(readings, shown, Limits.METERED_QUEUES);
    List<Reading> series = new ArrayList<>();
    QueueReading others = QueueReading.none(OTHERS);
    for (QueueReading reading : readings) {
      if (shown.contains(reading.name())) {
        double age = reading.messages() == 0 ? 0 : oldestAgeSeconds.applyAsDouble(reading.name());
        series.add(series(reading, age));
      } else {
        others = others.plus(reading);
      }
    }
    series.add(series(others, Double.NaN));
    meters.show(series);
  }

  private static Reading series(QueueReading queue, double ageSeconds) {
    Name name = queue.name();
    List<Value> values = new ArrayList<>();
    values.add(MeterName.VISIBLE.sum(queue.visible()));
    values.add(MeterName.NOT_VISIBLE.sum(queue.notVisible()));
    values.add(MeterName.DELAYED.sum(queue.delayed()));
    if (!name.equals(OTHERS)) {
      values.add(MeterName.OLDEST_AGE.max(ageSeconds));
    }
    values.add(MeterName.SENT.count(queue.flow().sent()));
    values.add(MeterName.SENT_SIZE.count(queue.flow().sentBytes()));
    values.add(MeterName.RECEIVED.count(queue.flow().received()));
    values.add(MeterName.EMPTY_RECEIVES.count(queue.flow().emptyReceives()));
    values.add(MeterName.DELETED.count(queue.flow().deleted()));
    values.add(MeterName.EXPIRED.count(queue.flow().expired()));
    if (name.isFifo() || name.equals(OTHERS)) {
      values.add(MeterName.DEDUPLICATED.count(queue.flow().deduplicated()));
      values.add(MeterName.GROUPS_IN_FLIGHT.sum(queue.groups().inFlight()));
    }
    if (!name.isFifo()) {
      values.add(MeterName.NOISY_GROUPS.sum(queue.groups().noisy()));
      values.add(MeterName.QUIET_VISIBLE.sum(queue.groups().quietVisible()));
      values.add(MeterName.QUIET_NOT_VISIBLE.sum(queue.groups().quietNotVisible()));
      values.add(MeterName.QUIET_DELAYED.sum(queue.groups().quietDelayed()));
    }
    return new Reading(List.of(name.account(), name.queue()), queue.weight(), values);
  }
}
