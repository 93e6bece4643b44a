package io.tern.node.health;

import static io.tern.node.health.SimulatedNodes.PEER_PORT;
import static io.tern.node.health.SimulatedNodes.RAFT_PORT;
import static io.tern.property.Generators.BOOLEANS;
import static io.tern.property.Generators.anyOf;
import static io.tern.property.Generators.integers;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.health.SimulatedNodes.Node;
import io.tern.property.Input;
import io.tern.property.Property;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When links break, the majority stays healthy and the other nodes give way to it. */
class MajorityTest {
  private static final List<Set<String>> TWO_IN_ONE_ZONE =
      List.of(Set.of("n0", "n1", "n2"), Set.of("n0", "n1", "n3"));

  /** Which calls of the sick nodes fail. */
  private enum Direction {
    INCOMING,
    OUTGOING,
    BOTH
  }

  @Test
  void aZoneWithHalfOfTheNodesGivesWayIfItCannotBeCalled() {
    SimulatedNodes cluster = new SimulatedNodes(4, TWO_IN_ONE_ZONE, 0);
    Set<String> sick = Set.of("n2", "n3");
    separate(cluster, sick, PEER_PORT, Direction.INCOMING);
    assertOnlyTheseGiveWay(cluster, sick);
  }

  @Tag("cluster")
  @Property(tries = 60)
  void aZoneOfAnySizeGivesWayToTheOthers(Input input) {
    int count = input.draw(integers(3, 12));
    int zoneCount = input.draw(integers(3, Math.min(count, 5)));
    List<List<String>> zones = new ArrayList<>();
    for (int node = 0; node < count; node++) {
      if (node < zoneCount) {
        zones.add(new ArrayList<>());
      }
      zones.get(node < zoneCount ? node : input.draw(integers(0, zoneCount - 1))).add("n" + node);
    }
    Random random = new Random(input.seed());
    List<Set<String>> groups = new ArrayList<>();
    while (groups.stream().flatMap(Set::stream).distinct().count() < count) {
      Collections.shuffle(zones, random);
      groups.add(
          zones.stream()
              .limit(3)
              .map(zone -> zone.get(random.nextInt(zone.size())))
              .collect(toSet()));
    }
    check(input, new SimulatedNodes(count, groups, input.seed()), Set.copyOf(zones.getFirst()));
  }

  @Tag("cluster")
  @Property(tries = 30)
  void aMinorityGivesWayAlthoughItHasTheMajorityOfSomePartitions(Input input) {
    int count = input.draw(integers(3, 9));
    List<Set<String>> groups = new ArrayList<>();
    for (int first = 0; first < count; first++) {
      for (int second = first + 1; second < count; second++) {
        for (int third = second + 1; third < count; third++) {
          groups.add(Set.of("n" + first, "n" + second, "n" + third));
        }
      }
    }
    Set<String> sick =
        IntStream.range(0, input.draw(integers(1, (count - 1) / 2)))
            .mapToObj(node -> "n" + node)
            .collect(toSet());
    check(input, new SimulatedNodes(count, groups, input.seed()), sick);
  }

  @Test
  void aPeerCannotBeReachedWhileAnyCallFailsOrItIsDown() {
    for (int port : List.of(PEER_PORT, RAFT_PORT)) {
      SimulatedNodes cluster = new SimulatedNodes(3, 0);
      Node caller = cluster.all().getFirst();
      Node called = cluster.all().getLast();
      cluster.cut(caller, called, port);
      cluster.run(5_000);
      assertThat(caller.monitor.canReach("n2")).isFalse();
      assertThat(called.monitor.canReach("n0")).isFalse();
      assertThat(caller.monitor.canReach("n1")).isTrue();
      cluster.reconnect();
      cluster.run(5_000);
      assertThat(caller.monitor.canReach("n2")).isTrue();
      assertThat(called.monitor.canReach("n0")).isTrue();
      called.isRunning = false;
      cluster.run(30_000);
      assertThat(caller.monitor.canReach("n2")).isFalse();
    }
  }

  private static void check(Input input, SimulatedNodes cluster, Set<String> sick) {
    int port = input.draw(anyOf(PEER_PORT, RAFT_PORT));
    separate(cluster, sick, port, input.draw(anyOf(Direction.values())));
    for (Node from : cluster.all()) {
      for (Node to : cluster.all()) {
        if (sick.contains(from.name) && sick.contains(to.name) && input.draw(BOOLEANS)) {
          cluster.cut(from, to, port);
        }
      }
    }
    assertOnlyTheseGiveWay(cluster, sick);
  }

  private static void separate(
      SimulatedNodes cluster, Set<String> sick, int port, Direction direction) {
    for (Node inside : cluster.all()) {
      for (Node outside : cluster.all()) {
        if (sick.contains(inside.name) && !sick.contains(outside.name)) {
          if (direction != Direction.OUTGOING) {
            cluster.cut(outside, inside, port);
          }
          if (direction != Direction.INCOMING) {
            cluster.cut(inside, outside, port);
          }
        }
      }
    }
  }

  private static void assertOnlyTheseGiveWay(SimulatedNodes cluster, Set<String> sick) {
    cluster.run(20_000);
    for (Node node : cluster.all()) {
      boolean isSick = sick.contains(node.name);
      assertThat(node.unready.isPresent()).as("%s is unready", node.name).isEqualTo(isSick);
      assertThat(node.hasGivenWay()).as("%s gives way", node.name).isEqualTo(isSick);
      assertThat(node.successors).as("successors of %s", node.name).noneMatch(sick::contains);
    }
    cluster.reconnect();
    cluster.run(5_000);
    assertThat(cluster.all())
        .allMatch(node -> node.unready.isEmpty())
        .allMatch(node -> sick.contains(node.name) || !node.hasGivenWay());
  }
}
