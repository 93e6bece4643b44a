package io.tern.node.series;

import io.tern.node.metrics.ResourceSamples;
import io.tern.node.metricstore.MetricMachine;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Stores the first failure of a minute that an alarm watches without waiting for the minute's end,
 * so that a crash does not hide it. The {@link Collector} replaces the row later.
 */
final class FirstFailures {
  private final MetricWriter store;
  private final ResourceSamples samples;
  private final Set<OwnSeries.Found> stored = new HashSet<>();
  private List<OwnSeries.Found> watched = List.of();
  private long knownChanges;
  private long knownWriter;

  FirstFailures(MetricWriter store, ResourceSamples samples) {
    this.store = store;
    this.samples = samples;
  }

  /** Blocks. Each minute has another writer, and {@code changes} counts those of definitions. */
  void write(long minute, long writer, long changes) {
    if (writer != knownWriter) {
      stored.clear();
    }
    if (writer != knownWriter || changes != knownChanges) {
      watched = store.watched().found().filter(each -> each.metric().showsFailure()).toList();
      knownWriter = writer;
      knownChanges = changes;
    }

    List<OwnSeries.Found> failed =
        watched.stream().filter(each -> !stored.contains(each) && hasFailed(each)).toList();
    PointPacker packer =
        new PointPacker(
            MetricMachine.OWN,
            command ->
                store.commit(MetricMachine.STORAGE.command(command), /* isForAlarms= */ false));
    failed.stream()
        .map(OwnSeries.Found::id)
        .distinct()
        .forEach(id -> packer.add(Collector.point(id, minute, writer, samples.peek(id))));
    packer.flush();
    stored.addAll(failed);
  }

  private boolean hasFailed(OwnSeries.Found series) {
    boolean countsSuccesses = series.metric().text().endsWith(".Success");
    return samples.peek(series.id()).getAggregatesList().stream()
        .filter(each -> each.getMetric() == series.metric().number())
        .anyMatch(each -> countsSuccesses ? each.getMinimum() == 0 : each.getMaximum() > 0);
  }
}
