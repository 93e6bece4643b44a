package io.tern.node.cluster;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.metrics.ResourceMeters;
import io.tern.node.metrics.ResourceMeters.Reading;
import io.tern.node.raft.ReplicaStatus;
import io.tern.proto.cluster.PartitionTraffic;
import io.tern.proto.cluster.TrafficSource;
import io.tern.state.PartitionId;
import io.tern.state.TopicId;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.limits.LoadLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Shows how busy the apply threads of this node's loaded leaders are, each under the name of the
 * queue or topic that causes most of its load. The thread of the readings calls it.
 */
public final class Saturation {
  private final CatalogueMirror mirror;
  private final ResourceMeters meters;
  private Map<PartitionId, Cause> causes = Map.of();

  /** The source that a series is named after, and that series' labels. */
  private record Cause(String kind, String id, String account, String name) {
    static final Cause MANY = new Cause("", "", "", "many resources");

    boolean is(TrafficSource source) {
      return kind.equals(source.getKind()) && id.equals(source.getId());
    }
  }

  public Saturation(CatalogueMirror mirror, NodeMetrics metrics) {
    this.mirror = mirror;
    this.meters =
        metrics.resources(List.of("partition", "account", "resource"), ClusterLimits.PARTITIONS);
  }

  public void read(List<ReplicaStatus> replicas) {
    Map<PartitionId, Cause> next = new HashMap<>();
    List<Reading> readings = new ArrayList<>();
    for (ReplicaStatus replica : replicas) {
      PartitionTraffic traffic = replica.traffic();
      if (replica.ready()
          && (traffic.getLoad() >= LoadLimits.LEAST_LOAD
              || traffic.getBusyPercent() > 100 * LoadLimits.SATURATED)) {
        Cause cause = cause(traffic, causes.getOrDefault(replica.partition(), Cause.MANY));
        next.put(replica.partition(), cause);
        readings.add(
            new Reading(
                List.of(
                    Integer.toString(replica.partition().number()), cause.account(), cause.name()),
                0,
                List.of(MeterName.PARTITION_BUSY.max(traffic.getBusyPercent() / 100.0))));
      }
    }
    causes = next;
    meters.show(readings);
  }

  /**
   * The name stays among similar sources, because each new name restarts the alert's waiting time.
   */
  private Cause cause(PartitionTraffic traffic, Cause before) {
    List<TrafficSource> sources = traffic.getSourcesList();
    int mostPercent = sources.isEmpty() ? 0 : sources.getFirst().getPercent();
    if (sources.stream()
        .anyMatch(each -> before.is(each) && 5 * each.getPercent() >= 4 * mostPercent)) {
      return before;
    }
    return mostPercent < LoadLimits.NAMED_SOURCE_PERCENT ? Cause.MANY : named(sources.getFirst());
  }

  private Cause named(TrafficSource source) {
    String kind = source.getKind();
    long id = Long.parseLong(source.getId());
    Optional<Cause> known =
        switch (kind) {
          case "queue" ->
              mirror.allQueues().stream()
                  .filter(queue -> queue.queue().number() == id)
                  .findAny()
                  .map(queue ->
                      new Cause(
                          kind,
                          source.getId(),
                          queue.name().account(),
                          "queue " + queue.name().name()));
          case "topic" ->
              mirror
                  .topic(new TopicId(id))
                  .map(topic ->
                      new Cause(
                          kind,
                          source.getId(),
                          topic.name().account(),
                          "topic " + topic.name().name()));
          default -> Optional.empty();
        };
    return known.orElseGet(() ->
        new Cause(
            kind,
            source.getId(),
            "",
            switch (kind) {
              case "deliveries" -> "notifications from other partitions";
              case "other" -> "background work";
              default -> "a " + kind;
            }));
  }
}
