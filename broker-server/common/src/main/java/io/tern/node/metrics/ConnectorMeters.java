package io.tern.node.metrics;

import io.tern.node.metrics.ResourceMeters.Reading;
import io.tern.node.metrics.ResourceMeters.Value;
import io.tern.state.QueueName;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * What becomes of the records that connectors accept, in the same terms for every kind. Services
 * and queues each report what they know. Only the thread that reads the metrics uses it.
 */
public final class ConnectorMeters {
  /** Every accepted record is in exactly one of these states. */
  public enum State {
    DELIVERED(
        new Metric("tern_connector_delivered_records", "Records that reached their destination")),
    WAITING(
        new Metric("tern_connector_waiting_records", "Records that wait in a connector's source")),
    FILTERED(
        new Metric(
            "tern_connector_filtered_records", "Records that a filter or a function dropped")),
    FAILED(
        new Metric("tern_connector_failed_records", "Records that went to a failure destination")),
    DISCARDED(MeterName.CONNECTOR_DISCARDED);

    @SuppressWarnings("ImmutableEnumChecker") // Names never change.
    private final MetricName metric;

    State(MetricName metric) {
      this.metric = metric;
    }
  }

  /** Outweighs any traffic, so that an alert can name its connector. */
  private static final long TROUBLE_WEIGHT = 1L << 56;

  private final ResourceMeters meters;
  private final Map<Connector, Map<State, Long>> counts = new HashMap<>();
  private final Map<Connector, Double> ratios = new HashMap<>();
  private final Map<QueueName, List<Connector>> consumers = new HashMap<>();
  private final List<Supplier<Map<Connector, QueueName>>> sources = new CopyOnWriteArrayList<>();
  private final Set<Connector> haveDiscarded = new HashSet<>();

  ConnectorMeters(ResourceMeters meters) {
    this.meters = meters;
  }

  /** Registers a service's connectors that consume a local queue. Any thread may call it. */
  public void addQueueSources(Supplier<Map<Connector, QueueName>> source) {
    sources.add(source);
  }

  /** Begins a reading. */
  public void begin() {
    consumers.clear();
    for (Supplier<Map<Connector, QueueName>> source : sources) {
      source
          .get()
          .forEach((connector, queue) -> {
            consumers.computeIfAbsent(queue, _ -> new ArrayList<>()).add(connector);
            add(connector, State.WAITING, 0);
          });
    }
  }

  public List<Connector> consumersOf(QueueName queue) {
    return consumers.getOrDefault(queue, List.of());
  }

  /** Records that wait now, or that have reached another state since the last reading. */
  public void add(Connector connector, State state, long records) {
    counts
        .computeIfAbsent(connector, _ -> new EnumMap<>(State.class))
        .merge(state, records, Long::sum);
    if (state == State.DISCARDED && records > 0) {
      haveDiscarded.add(connector);
    }
  }

  public void retentionRatio(Connector connector, double ratio) {
    ratios.merge(connector, ratio, Math::max);
  }

  /** Ends a reading. Connectors for which nothing was added lose their series. */
  public void show() {
    haveDiscarded.retainAll(counts.keySet());
    meters.show(
        counts.entrySet().stream().map(each -> reading(each.getKey(), each.getValue())).toList());
    counts.clear();
    ratios.clear();
  }

  private Reading reading(Connector connector, Map<State, Long> records) {
    double ratio = ratios.getOrDefault(connector, 0.0);
    long weight =
        (long) (TROUBLE_WEIGHT * (haveDiscarded.contains(connector) ? 1 : Math.min(1, ratio)));
    List<Value> values = new ArrayList<>();
    values.add(MeterName.CONNECTOR_RETENTION_RATIO.max(ratio));
    for (State state : State.values()) {
      long count = records.getOrDefault(state, 0L);
      values.add(state == State.WAITING ? state.metric.sum(count) : state.metric.count(count));
      weight += count;
    }
    return new Reading(
        List.of(connector.kind(), connector.region(), connector.account(), connector.name()),
        weight,
        values);
  }
}
