package io.tern.node.stats;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.metrics.ResourceMeters;
import io.tern.node.service.ResourceType;
import io.tern.proto.readings.PartReading;
import io.tern.state.QueueName;
import io.tern.state.limits.Limits;
import io.tern.state.limits.StatsLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Shows as metrics what {@link QueueHealthRule} finds of the queues that this node leads, so that
 * Prometheus and the overview agree. For the thread of the readings.
 */
public final class QueueAlerts {
  private static final long READINGS_PER_MINUTE = 60_000 / Limits.METERS_MILLIS;
  private static final int FACTS_BYTES = 112;
  private static final List<ResourceMeters.Value> ONE = List.of(MeterName.QUEUE_CONDITION.sum(1));

  private final LeaderStats led;
  private final CatalogueSummary definitions;
  private final List<ResourceType<?>> types;
  private final ResourceMeters meters;
  private final Map<Long, QueueFacts> facts = new HashMap<>();
  private volatile long heldBytes;
  private long factsVersion = -1;
  private long readingsSinceRoutes = READINGS_PER_MINUTE;

  public QueueAlerts(
      LeaderStats led, CatalogueMirror mirror, List<ResourceType<?>> types, NodeMetrics metrics) {
    this.led = led;
    this.types = types;
    this.definitions = new CatalogueSummary(mirror, types);
    this.meters =
        metrics.resources(
            List.of("condition", "account", "queue"),
            QueueHealthRule.ALL.size() * (StatsLimits.METERED_CONDITIONS + 1));
  }

  /** Judges the newest reading. */
  public void read() {
    List<PartReading> queues = queues();
    long version = queues.isEmpty() ? -1 : definitions.refresh();
    if (version != factsVersion || facts.size() > 2 * queues.size()) {
      facts.clear();
      factsVersion = version;
    }
    fetchRoutes(queues);
    int[] counts = new int[QueueHealthRule.ALL.size()];
    List<ResourceMeters.Reading> series = new ArrayList<>();
    for (PartReading queue : queues) {
      QueueFacts known = facts.computeIfAbsent(queue.getQueue(), _ -> factsOf(queue));
      for (int at = 0; known != null && at < counts.length; at++) {
        QueueHealthRule rule = QueueHealthRule.ALL.get(at);
        if (rule.applies(known, queue) && !rule.alert().isEmpty()) {
          // Each condition has its own limit, so a frequent one hides no other.
          if (++counts[at] <= StatsLimits.METERED_CONDITIONS) {
            series.add(series(rule, queue.getAccount(), queue.getName()));
          } else if (counts[at] == StatsLimits.METERED_CONDITIONS + 1) {
            series.add(series(rule, "", MeterName.OTHERS));
          }
        }
      }
    }
    meters.show(series);
    heldBytes = (long) facts.size() * FACTS_BYTES;
  }

  /** An estimate, on any thread. */
  public long heldBytes() {
    return heldBytes;
  }

  private static ResourceMeters.Reading series(QueueHealthRule rule, String account, String queue) {
    return new ResourceMeters.Reading(List.of(rule.alert(), account, queue), 1, ONE);
  }

  /** Those that have or have lost messages. The parts of a queue follow each other in a reading. */
  private List<PartReading> queues() {
    List<PartReading> queues = new ArrayList<>();
    for (PartReading part :
        led.published().map(last -> last.reading().getPartsList()).orElse(List.of())) {
      boolean isSame = !queues.isEmpty() && queues.getLast().getQueue() == part.getQueue();
      queues.add(isSame ? PartStats.plus(queues.removeLast(), part) : part);
    }
    queues.removeIf(queue -> PartStats.messages(queue) + queue.getExpired() == 0);
    return queues;
  }

  private @Nullable QueueFacts factsOf(PartReading queue) {
    return definitions
        .mirror()
        .find(new QueueName(queue.getAccount(), queue.getName()))
        .map(definitions::facts)
        .orElse(null);
  }

  /**
   * A queue that nobody reads may be the dead-letter queue of a schedule, which its leader knows.
   */
  private void fetchRoutes(List<PartReading> queues) {
    if (++readingsSinceRoutes > READINGS_PER_MINUTE
        && queues.stream().anyMatch(queue -> queue.getReceived() == 0)) {
      readingsSinceRoutes = 0;
      var _ = StatsApi.refreshRoutes(types);
    }
  }
}
