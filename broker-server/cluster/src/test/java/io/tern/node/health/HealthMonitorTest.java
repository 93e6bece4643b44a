package io.tern.node.health;

import static io.tern.node.health.SimulatedNodes.FOREVER;
import static io.tern.node.health.SimulatedNodes.PEER_PORT;
import static io.tern.node.health.SimulatedNodes.RAFT_PORT;
import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.health.SimulatedNodes.Node;
import io.tern.state.limits.HealthLimits;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which node gives way for which fault, and that none does for a fault that all share. */
class HealthMonitorTest {
  private static final int SEEDS = 10;

  private interface Scenario {
    void run(SimulatedNodes cluster, Node first, List<Node> others);
  }

  private static void on(int nodes, Scenario scenario) {
    for (int seed = 0; seed < SEEDS; seed++) {
      SimulatedNodes cluster = new SimulatedNodes(nodes, seed);
      scenario.run(cluster, cluster.all().getFirst(), cluster.all().subList(1, nodes));
    }
  }

  @Test
  void aNodeWithAHungDiskHandsOverThenIsNotReadyThenExits() {
    on(
        3,
        (cluster, sick, others) -> {
          sick.probeMillis = FOREVER;
          sick.write = 1L;
          cluster.run(2_500);
          assertThat(sick.successors).containsExactly("n1", "n2");
          cluster.run(4_000);
          assertThat(sick.unready.orElseThrow().text())
              .startsWith("the disk has not finished writing");
          assertThat(others.getFirst().monitor.unfit()).containsExactly("n0");
          assertThat(sick.exits).isEmpty();
          cluster.run(55_000);
          assertThat(sick.exits).containsExactly(Symptom.STUCK_DISK);
          assertThat(others).noneMatch(Node::hasGivenWay);
        });
  }

  @ParameterizedTest
  @ValueSource(longs = {500, 4_000})
  void aMuchSlowerNodeStaysReadyAndLeadsNothingUntilItRecovers(long probeMillis) {
    on(
        3,
        (cluster, slow, others) -> {
          slow.probeMillis = probeMillis;
          cluster.run(15_000);
          for (int second = 0; second < 70; second++) {
            cluster.run(1_000);
            assertThat(others.getFirst().monitor.unfit()).containsExactly("n0");
            assertThat(slow.unready).isEmpty();
          }
          assertThat(slow.exits).isEmpty();
          slow.probeMillis = 10;
          cluster.run(25_000);
          assertThat(others.getFirst().monitor.unfit()).isEmpty();
        });
  }

  @ParameterizedTest
  @ValueSource(longs = {500, 2_500, 20_000, 70_000, FOREVER})
  void noNodeGivesWayWhileAllDisksAreEquallySlow(long probeMillis) {
    for (int nodes : List.of(1, 3)) {
      on(
          nodes,
          (cluster, _, _) -> {
            cluster.all().forEach(node -> node.probeMillis = probeMillis);
            cluster.run(150_000);
            cluster.all().forEach(node -> node.probeMillis = 10);
            cluster.run(30_000);
            assertThat(cluster.all())
                .noneMatch(Node::hasGivenWay)
                .allMatch(node -> node.unready.isEmpty());
          });
    }
  }

  @Test
  void aNodeThatTheMajorityNeedsWaitsForItsDisk() {
    on(
        3,
        (cluster, sick, others) -> {
          others.getFirst().isRunning = false;
          cluster.run(5_000);
          sick.probeMillis = FOREVER;
          sick.isLoopBlocked = true;
          cluster.run(90_000);
          assertThat(sick.unready).isPresent();
          assertThat(sick.exits).isEmpty();
        });
  }

  @Test
  void aHungLeaderThatHearsOnlyOnePeerHandsOverLater() {
    on(
        3,
        (cluster, sick, others) -> {
          others.getFirst().isRunning = false;
          cluster.run(5_000);
          sick.write = 1L;
          cluster.run(9_000);
          assertThat(sick.successors).isEmpty();
          cluster.run(2_000);
          assertThat(sick.successors).containsExactly("n2");
        });
  }

  @Test
  void nodesThatAreShortOfCpuInTurnsKeepTheirLeaderships() {
    on(
        3,
        (cluster, _, _) -> {
          for (int turn = 0; turn < 12; turn++) {
            Node starved = cluster.all().get(turn % 3);
            starved.isLoopBlocked = true;
            if (turn >= 2) {
              cluster.all().forEach(other -> cluster.cut(other, starved, PEER_PORT));
            }
            cluster.run(turn < 2 ? 3_000 : 9_000);
            assertThat(starved.unready).isEmpty();
            starved.isLoopBlocked = false;
            cluster.reconnect();
          }
          assertThat(cluster.all()).noneMatch(Node::hasGivenWay);
        });
  }

  @Test
  void aNodeThatStaysCutOffGivesWayToNodesThatAreShortOfCpu() {
    on(
        3,
        (cluster, cutOff, others) -> {
          for (int turn = 0; turn < 12; turn++) {
            if (turn == 2) {
              others.forEach(other -> cluster.cut(other, cutOff, PEER_PORT));
            }
            others.forEach(other -> other.isLoopBlocked = true);
            cluster.run(4_000);
            others.forEach(other -> other.isLoopBlocked = false);
            cluster.run(50);
          }
          assertThat(cutOff.successors).isNotEmpty();
          assertThat(others).noneMatch(Node::hasGivenWay);
        });
  }

  @Test
  void slowCallsBetweenItsSuccessorsDoNotKeepACutOffNodeInPlace() {
    on(
        3,
        (cluster, cutOff, others) -> {
          for (int turn = 0; turn < 14; turn++) {
            if (turn >= 2) {
              others.forEach(other -> cluster.cut(other, cutOff, PEER_PORT));
            }
            cluster.cut(others.getFirst(), others.getLast(), PEER_PORT);
            cluster.cut(others.getLast(), others.getFirst(), PEER_PORT);
            others.forEach(other -> other.isLoopBlocked = true);
            cluster.run(3_000);
            cluster.reconnect(others.getFirst(), others.getLast(), PEER_PORT);
            cluster.reconnect(others.getLast(), others.getFirst(), PEER_PORT);
            others.forEach(other -> other.isLoopBlocked = false);
            cluster.run(1_000);
          }
          assertThat(cutOff.successors).isNotEmpty();
          assertThat(others).noneMatch(Node::hasGivenWay);
        });
  }

  @Test
  void aNodeWithoutTheCatalogueBecomesOutdated() {
    on(
        1,
        (cluster, removed, _) -> {
          removed.appliedIndex = -1;
          cluster.run(HealthLimits.OUTDATED_MILLIS + 500);
          assertThat(removed.isOutdated).isTrue();
        });
  }

  @Test
  void aBlockedEventLoopEndsEvenANodeThatIsNeeded() {
    on(
        2,
        (cluster, sick, _) -> {
          sick.isLoopBlocked = true;
          cluster.run(62_000);
          assertThat(sick.exits).containsExactly(Symptom.STUCK_LOOP);
        });
  }

  @Test
  void applyingIsStuckOnlyIfItDoesNotAdvance() {
    on(
        3,
        (cluster, busy, _) -> {
          busy.isApplying = true;
          for (int entry = 0; entry < 5; entry++) {
            cluster.all().forEach(node -> node.appliedIndex++);
            cluster.run(8_000);
          }
          assertThat(busy.hasGivenWay()).isFalse();
          cluster.run(3_000);
          assertThat(busy.successors).isNotEmpty();
          assertThat(busy.unready.orElseThrow().text())
              .startsWith("the apply thread of partition 0");
        });
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, true", "true, true"})
  void aNodeWithOnePortCutHandsOver(boolean incoming, boolean outgoing) {
    for (int port : List.of(PEER_PORT, RAFT_PORT)) {
      on(
          3,
          (cluster, sick, others) -> {
            others.stream().filter(_ -> incoming).forEach(other -> cluster.cut(other, sick, port));
            others.stream().filter(_ -> outgoing).forEach(other -> cluster.cut(sick, other, port));
            cluster.run(4_000);
            assertThat(sick.successors).isNotEmpty();
            cluster.run(60_000);
            assertThat(sick.unready).isPresent();
            assertThat(sick.exits).isEmpty();
            cluster.reconnect();
            cluster.run(5_000);
            assertThat(cluster.all()).allMatch(node -> node.unready.isEmpty());
            assertThat(others).noneMatch(Node::hasGivenWay);
          });
    }
  }

  @Test
  void noNodeExitsBecauseItIsTheLastToRecover() {
    on(
        3,
        (cluster, last, others) -> {
          cluster.all().forEach(node -> node.probeMillis = FOREVER);
          cluster.all().forEach(node -> node.isLoopBlocked = true);
          cluster.run(90_000);
          others.forEach(node -> node.probeMillis = 10);
          cluster.run(20_000);
          assertThat(last.exits).isEmpty();
          assertThat(others).allMatch(node -> node.exits.isEmpty());
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void bothEndsOfABrokenLinkHandOverToTheThirdNode(boolean entirely) {
    on(
        3,
        (cluster, third, ends) -> {
          cluster.cut(ends.getFirst(), ends.getLast(), PEER_PORT);
          if (entirely) {
            cluster.cut(ends.getLast(), ends.getFirst(), PEER_PORT);
            cluster.cut(ends.getFirst(), ends.getLast(), RAFT_PORT);
            cluster.cut(ends.getLast(), ends.getFirst(), RAFT_PORT);
          }
          cluster.run(16_000);
          assertThat(ends)
              .allMatch(end -> end.successors.equals(Set.of("n0")) && end.unready.isEmpty());
          assertThat(third.hasGivenWay()).isFalse();
        });
  }

  @Test
  void neitherARestartNorAPortThatIsClosedEverywhereMovesALeader() {
    on(
        3,
        (cluster, first, _) -> {
          first.isRunning = false;
          cluster.run(30_000);
          first.isRunning = true;
          cluster.run(10_000);
          cluster
              .all()
              .forEach(from -> cluster.all().forEach(to -> cluster.cut(from, to, PEER_PORT)));
          cluster.run(30_000);
          assertThat(cluster.all()).noneMatch(Node::hasGivenWay);
        });
  }

  @Test
  void aNodeIsOutdatedOnlyIfItLacksTheSameEntryForLong() {
    on(
        3,
        (cluster, lagging, others) -> {
          for (int entry = 0; entry < 30; entry++) {
            lagging.appliedIndex = entry;
            others.forEach(other -> other.appliedIndex = lagging.appliedIndex + 3);
            cluster.run(1_000);
          }
          assertThat(lagging.hasGivenWay()).isFalse();
          cluster.run(HealthLimits.OUTDATED_MILLIS);
          assertThat(lagging.isOutdated).isTrue();
          lagging.appliedIndex += 3;
          cluster.run(500);
          assertThat(lagging.isOutdated).isFalse();
        });
  }
}
