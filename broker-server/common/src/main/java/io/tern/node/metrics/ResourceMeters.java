package io.tern.node.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The meters of resources of one kind, with bounded labels: the heaviest resources have series of
 * their own, and all others share one. Used by one thread.
 */
public final class ResourceMeters {
  private final MeterRegistry registry;
  private final List<String> labelNames;
  private final int most;
  private final List<String> others;
  private final Map<List<String>, Series> shown = new HashMap<>();

  /** What a value means, and so how the values of several resources are combined. */
  public enum Kind {
    /** What has happened since the last reading; it is added to a counter. */
    COUNT,
    /** A counter whose total is kept elsewhere. */
    TOTAL,
    /** A gauge whose values are added up. */
    SUM,
    /** A gauge of which the greatest value counts. */
    MAX
  }

  public record Value(MetricName name, Kind kind, double number) {}

  /**
   * One resource at one moment.
   *
   * @param labels the last is the resource's name
   * @param weight the heaviest are shown
   */
  public record Reading(List<String> labels, long weight, List<Value> values) {}

  ResourceMeters(MeterRegistry registry, List<String> labelNames, int most) {
    this.registry = registry;
    this.labelNames = labelNames;
    this.most = most;
    List<String> labels = new ArrayList<>(Collections.nCopies(labelNames.size() - 1, ""));
    labels.add(MeterName.OTHERS);
    this.others = List.copyOf(labels);
  }

  /** Takes a reading of every resource; the series of those that are missing are removed. */
  public void show(List<Reading> readings) {
    Set<List<String>> chosen =
        ShownQueues.choose(readings, Reading::labels, Reading::weight, shown.keySet(), most);
    Map<List<String>, List<Value>> values = new HashMap<>();
    for (Reading reading : readings) {
      List<String> labels = chosen.contains(reading.labels()) ? reading.labels() : others;
      values.computeIfAbsent(labels, _ -> new ArrayList<>()).addAll(reading.values());
    }
    retain(shown, values.keySet(), Series::remove);
    values.forEach((labels, all) -> shown.computeIfAbsent(labels, Series::new).show(all));
  }

  private static <K, V> void retain(Map<K, V> all, Set<K> kept, Consumer<V> removed) {
    all.forEach((key, value) -> {
      if (!kept.contains(key)) {
        removed.accept(value);
      }
    });
    all.keySet().retainAll(kept);
  }

  static Counter counter(MeterRegistry registry, MetricName name, Tags tags) {
    return Counter.builder(name.text())
        .description(name.description())
        .tags(tags)
        .register(registry);
  }

  static Gauge gauge(MeterRegistry registry, MetricName name, Tags tags, Supplier<Number> value) {
    return Gauge.builder(name.text(), value)
        .description(name.description())
        .tags(tags)
        .register(registry);
  }

  /** The meters under one set of labels. */
  private final class Series {
    private final Tags tags;
    private final Map<MetricName, Counter> counters = new HashMap<>();
    private final Map<MetricName, Meter> gauges = new HashMap<>();
    private volatile Map<MetricName, Double> numbers = Map.of();

    Series(List<String> labels) {
      Tags all = Tags.empty();
      for (int i = 0; i < labels.size(); i++) {
        all = all.and(labelNames.get(i), labels.get(i));
      }
      tags = all;
    }

    /** A gauge stays for as long as it has a value: registering costs more than reading. */
    void show(List<Value> values) {
      Map<MetricName, Double> next = new HashMap<>();
      for (Value value : values) {
        switch (value.kind()) {
          case COUNT ->
              counters
                  .computeIfAbsent(value.name(), name -> counter(registry, name, tags))
                  .increment(value.number());
          case SUM, TOTAL -> next.merge(value.name(), value.number(), Double::sum);
          case MAX -> next.merge(value.name(), value.number(), Math::max);
        }
      }
      retain(gauges, next.keySet(), registry::remove);
      numbers = next;
      values.stream()
          .filter(value -> value.kind() != Kind.COUNT)
          .forEach(value -> gauges.computeIfAbsent(value.name(), _ -> register(value)));
    }

    private Meter register(Value value) {
      MetricName name = value.name();
      return value.kind() == Kind.TOTAL
          ? FunctionCounter.builder(name.text(), this, series -> series.number(name))
              .description(name.description())
              .tags(tags)
              .register(registry)
          : gauge(registry, name, tags, () -> number(name));
    }

    private double number(MetricName name) {
      return numbers.getOrDefault(name, Double.NaN);
    }

    void remove() {
      counters.values().forEach(registry::remove);
      gauges.values().forEach(registry::remove);
    }
  }
}
