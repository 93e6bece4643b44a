package io.tern.chaos.nemesis;

import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.container.ContainerNode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A node is down until the others have purged entries that it lacks, so it needs a checkpoint. */
final class LeftBehind implements Nemesis {
  @Override
  public String name() {
    return "left-behind";
  }

  @Override
  public Plane plane() {
    return Plane.ALONE;
  }

  @Override
  public Fault inject(ContainerCluster cluster, Random chance) {
    ContainerNode node = Chance.node(cluster, chance);
    List<ContainerNode> others = Chance.others(cluster, node);
    node.kill();
    Map<String, Long> needed = byGroup(node, each -> each.firstIndex() + each.entries(), Math::max);
    CheckpointFiller.sendUntil(cluster, others.getFirst(), () -> isAnyPurged(needed, others));
    return Fault.at(node, "down until the others had purged their logs", node::start);
  }

  private static boolean isAnyPurged(Map<String, Long> needed, List<ContainerNode> others) {
    List<Map<String, Long>> starts =
        others.stream().map(other -> byGroup(other, RaftSegment::firstIndex, Math::min)).toList();
    return needed.entrySet().stream()
        .anyMatch(need ->
            starts.stream()
                .map(start -> start.get(need.getKey()))
                .filter(Objects::nonNull)
                .min(Long::compare)
                .filter(first -> first > need.getValue())
                .isPresent());
  }

  private static Map<String, Long> byGroup(
      ContainerNode node, Function<RaftSegment, Long> index, BinaryOperator<Long> choice) {
    return RaftSegment.in(node.data(), 0).stream()
        .collect(Collectors.toMap(RaftSegment::group, index, choice));
  }
}
