package io.tern.node.stats;

import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.metrics.ResourceMeters;
import io.tern.node.metrics.ResourceMeters.Reading;
import io.tern.node.metrics.ResourceMeters.Value;
import io.tern.node.service.BackgroundWork;
import io.tern.node.service.Resource;
import io.tern.node.service.ResourceType;
import io.tern.state.limits.StatsLimits;
import java.util.List;
import java.util.stream.Stream;

/** The metric of the resources whose {@link BackgroundWork} is failing on this node. */
public record FailingResources(List<ResourceType<?>> types, ResourceMeters meters) {
  public FailingResources(List<ResourceType<?>> types, NodeMetrics metrics) {
    this(types, metrics.resources(List.of("type", "resource"), StatsLimits.METERED_CONNECTORS));
  }

  /** For the thread that reads the metrics. */
  public void read() {
    meters.show(types.stream().flatMap(FailingResources::readings).toList());
  }

  private static <D extends Resource> Stream<Reading> readings(ResourceType<D> type) {
    List<Value> failing = List.of(MeterName.RESOURCE_FAILING.max(1));
    return type.work() == null
        ? Stream.empty()
        : type.work().failing().stream()
            .map(each -> new Reading(List.of(type.names().type(), each.arn()), 1, failing));
  }
}
