package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tern.chaos.container.Capability;
import io.tern.chaos.container.ClusterOptions;
import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.container.ContainerNode;
import io.tern.chaos.container.Machine;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Overload is no fault of one node: it ends none, and leaders stay, even if all disks are slow.
 * {@code make suite NAME=saturation} runs it at full length.
 */
@Tag("alone")
@Tag("cluster")
class SaturationTest {
  private static final Duration LENGTH =
      Duration.ofSeconds(Integer.getInteger("tern.saturation.seconds", 20));
  private static final int SLOW_MILLIS = Integer.getInteger("tern.saturation.slowMillis", 0);
  private static final long DISK_BYTES = 8L << 30;

  /** A partition may change its leader once, and be handed back. */
  private static final int MAX_NEW_TERMS = 2;

  private static final String STALLED = "node stalled";
  private static final String GIVEN_UP = "leadership given up";

  @Test
  void noNodeEndsAndLeadersStay() throws IOException {
    Capability needed = SLOW_MILLIS > 0 ? Capability.DISKS : Capability.DOCKER;
    Machine machine = Machine.probe().lean(Set.of(needed));
    assumeTrue(machine.has(needed), () -> String.valueOf(machine.missing().get(needed)));
    try (ContainerCluster cluster = ContainerCluster.start(machine, options())) {
      System.out.println("The nodes' logs are kept in chaos-tests/target/chaos/saturation-*");
      SaturatingLoad load = new SaturatingLoad(List.copyOf(cluster.endpoints().values()));
      await("the leaders are balanced")
          .atMost(Duration.ofMinutes(3))
          .until(cluster::notSpread, List::isEmpty);
      Map<Integer, Long> before = terms(cluster);
      if (SLOW_MILLIS > 0) {
        cluster.nodes().forEach(node -> node.disk().slow(SLOW_MILLIS));
      }
      load.run(LENGTH);
      if (SLOW_MILLIS > 0) {
        cluster.nodes().forEach(node -> node.disk().heal());
      }
      assertStable(cluster, before);
      assertThat(load.gaveUp()).as("too many calls failed to continue").isFalse();
      assertThat(load.succeeded()).as("successful calls").isGreaterThan(load.failed());
      if (SLOW_MILLIS == 0) {
        assertThat(load.failed()).as("failed calls").isZero();
      }
    }
  }

  /** Storing a vote then takes several times the election timeout. */
  @Test
  void leadersAreElectedWhileAllDisksAreSlow() {
    Machine machine = Machine.probe().lean(Set.of(Capability.DISKS));
    assumeTrue(machine.has(Capability.DISKS), () -> String.valueOf(machine.missing()));
    try (ContainerCluster cluster = ContainerCluster.start(machine, options())) {
      ContainerNode leader =
          Collections.max(cluster.nodes(), Comparator.comparingInt(node -> node.led().size()));
      List<Integer> partitions = leader.led();
      cluster.nodes().forEach(node -> node.disk().slow(800));
      leader.kill();
      try {
        await()
            .atMost(Duration.ofMinutes(3))
            .untilAsserted(() ->
                assertThat(
                        cluster.nodes().stream()
                            .filter(ContainerNode::isRunning)
                            .flatMap(node -> node.led().stream()))
                    .containsAll(partitions));
      } finally {
        cluster.nodes().forEach(node -> node.disk().heal());
      }
    }
  }

  /** With the default partitions and checkpoints. */
  private static ClusterOptions options() {
    List<String> jvmFlags =
        Boolean.getBoolean("tern.fullSpeed")
            ? List.of("-Xmx1g", "-XX:TieredStopAtLevel=4")
            : List.of();
    return new ClusterOptions("saturation", 3, List.of(), jvmFlags, DISK_BYTES, Security.NONE);
  }

  private static void assertStable(ContainerCluster cluster, Map<Integer, Long> before)
      throws IOException {
    for (ContainerNode node : cluster.nodes()) {
      node.log().stream()
          .filter(line -> line.contains(STALLED) || line.contains(GIVEN_UP))
          .forEach(line -> System.out.println(node.nodeId() + ": " + line));
    }
    assertThat(cluster.nodes())
        .filteredOn(node -> !node.isRunning())
        .map(node -> node.nodeId() + " with exit code " + node.exitCode())
        .as("nodes that ended")
        .isEmpty();
    Map<Integer, Long> changes = terms(cluster);
    changes.replaceAll((partition, term) -> term - before.getOrDefault(partition, 0L));
    System.out.println("Changes of term, by partition: " + changes);
    assertThat(changes.values())
        .as("changes of term")
        .isNotEmpty()
        .allMatch(count -> count <= MAX_NEW_TERMS);
    assertThat(cluster.nodes().stream().mapToLong(node -> node.said(GIVEN_UP)).sum())
        .as("hand-overs by the watchdog")
        .isLessThanOrEqualTo(changes.size());
    cluster.awaitReady();
  }

  /** The highest term of each partition on any node. */
  private static Map<Integer, Long> terms(ContainerCluster cluster) throws IOException {
    Map<Integer, Long> terms = new TreeMap<>();
    for (ContainerNode node : cluster.nodes()) {
      for (JsonNode replica : new ObjectMapper().readTree(node.get("/replicas").body())) {
        terms.merge(replica.get("partition").asInt(), replica.get("term").asLong(), Math::max);
      }
    }
    return terms;
  }
}
