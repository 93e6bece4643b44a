package io.tern.node.metrics;

import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.tern.node.tracing.Tracing;
import io.tern.state.limits.StatsLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** The node's meters and their page for Prometheus; and its traces, which examples lead to. */
public final class NodeMetrics implements AutoCloseable {
  /** The formats of the page: the usual one, and the one that has examples. */
  public static final String PLAIN_TEXT = "text/plain; version=0.0.4; charset=utf-8";

  public static final String OPEN_METRICS =
      "application/openmetrics-text; version=1.0.0; charset=utf-8";

  private final Tracing tracing;
  private final PrometheusMeterRegistry registry;
  private final ConnectorMeters connectors;
  private final ResourceSamples resourceSamples = new ResourceSamples();
  private final JvmGcMetrics collections = new JvmGcMetrics();

  /** The meters of a node that traces nothing. */
  public NodeMetrics() {
    this(Tracing.OFF);
  }

  /**
   * @param tracing closed with the meters
   */
  public NodeMetrics(Tracing tracing) {
    this.tracing = tracing;
    this.registry =
        new PrometheusMeterRegistry(
            PrometheusConfig.DEFAULT, new PrometheusRegistry(), Clock.SYSTEM, tracing.exemplars());
    this.connectors =
        new ConnectorMeters(
            resources(
                List.of("kind", "region", "account", "connector"), StatsLimits.METERED_CONNECTORS));
    collections.bindTo(registry);
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    new FileDescriptorMetrics().bindTo(registry);
    new UptimeMetrics().bindTo(registry);
  }

  /** The meters of requests. */
  public RequestMetrics requests() {
    return new RequestMetrics(registry, tracing);
  }

  public Tracing tracing() {
    return tracing;
  }

  /** The meters of notifications. */
  public TopicMetrics topics() {
    return new TopicMetrics(registry, resourceSamples);
  }

  /** The meters of deliveries to the world. */
  public DeliveryMetrics deliveries() {
    return new DeliveryMetrics(registry, resourceSamples);
  }

  /** The meters of queues. */
  public QueueMeters queues() {
    return new QueueMeters(registry);
  }

  /**
   * The meters of other resources.
   *
   * @param most how many of them have series of their own
   */
  public ResourceMeters resources(List<String> labelNames, int most) {
    return new ResourceMeters(registry, labelNames, most);
  }

  public ResourceSamples resourceSamples() {
    return resourceSamples;
  }

  public ConnectorMeters connectors() {
    return connectors;
  }

  /** Shows a number that the node can tell at any time. */
  public void gauge(MetricName name, Supplier<Number> value, String... labels) {
    ResourceMeters.gauge(registry, name, Tags.of(labels), value);
  }

  /** Shows a number that only grows; the source is held weakly, so it must live elsewhere. */
  public <T> void counter(MetricName name, T source, ToDoubleFunction<T> value) {
    FunctionCounter.builder(name.text(), source, value)
        .description(name.description())
        .register(registry);
  }

  /** What all series of these meters say now. */
  public List<Sample> samples(Set<? extends MetricName> names) {
    Map<String, MetricName> wanted = new HashMap<>();
    names.forEach(name -> wanted.put(name.text(), name));
    List<Sample> samples = new ArrayList<>();
    registry.forEachMeter(meter -> {
      MetricName name = wanted.get(meter.getId().getName());
      if (name != null) {
        Map<String, String> labels = new HashMap<>();
        meter.getId().getTagsAsIterable().forEach(tag -> labels.put(tag.getKey(), tag.getValue()));
        samples.add(new Sample(name, labels, meter.measure().iterator().next().getValue()));
      }
    });
    return samples;
  }

  /**
   * The page.
   *
   * @param format one of those above
   */
  public String scrape(String format) {
    return registry.scrape(format);
  }

  @Override
  public void close() {
    collections.close();
    registry.close();
    tracing.close();
  }
}
