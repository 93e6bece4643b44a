package io.tern.node.stats;

import io.tern.node.api.Caller;
import io.tern.node.service.Resource;
import io.tern.node.service.ResourceType;
import io.tern.proto.cluster.Partition;
import io.tern.proto.cluster.TrafficSource;
import io.tern.proto.console.GetClusterMapResult;
import io.tern.state.Attributed;
import io.tern.state.Attributed.Source;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Names the queues, topics and streams that make partitions busy, as far as a caller may know. */
record TrafficNames(List<ResourceType<?>> types, StatsPorts ports) {
  /** It goes through the caller's resources, so it runs on the thread of {@link StatsApi}. */
  GetClusterMapResult addedTo(GetClusterMapResult map, Caller caller) {
    GetClusterMapResult.Builder result = map.toBuilder();
    Map<Source, List<TrafficSource.Builder>> wanted =
        result.getClusterBuilder().getPartitionsBuilderList().stream()
            .filter(Partition.Builder::hasTraffic)
            .flatMap(each -> each.getTrafficBuilder().getSourcesBuilderList().stream())
            .collect(
                Collectors.groupingBy(
                    each -> new Source(each.getKind(), Long.parseLong(each.getId()))));
    for (ResourceType<?> type : types) {
      if (wanted.keySet().stream().anyMatch(each -> each.kind().equals(type.names().noun()))) {
        name(new TypeView<>(type, caller, ports.authorizer()), wanted);
      }
    }
    return result.build();
  }

  private static void name(TypeView<?> view, Map<Source, List<TrafficSource.Builder>> wanted) {
    for (Resource resource : view.listed()) {
      List<TrafficSource.Builder> sources =
          resource instanceof Attributed known ? wanted.get(known.trafficSource()) : null;
      if (sources != null && view.mayDescribe(resource)) {
        sources.forEach(each -> each.setName(resource.displayName()));
      }
    }
  }
}
