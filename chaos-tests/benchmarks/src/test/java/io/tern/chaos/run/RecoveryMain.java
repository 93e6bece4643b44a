package io.tern.chaos.run;

import static org.awaitility.Awaitility.await;

import io.tern.chaos.container.ClusterOptions;
import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.container.ContainerNode;
import io.tern.chaos.container.Machine;
import io.tern.chaos.nemesis.Fault;
import io.tern.chaos.nemesis.Nemeses;
import io.tern.chaos.nemesis.Nemesis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Measures how long queues take no message because of a fault: what {@code make recovery} calls.
 * Faults are those named by {@code chaos.nemeses}, each {@code chaos.times} times; every queue is
 * tried at every node all the time. The gap of a fault is the longest time between two
 * acknowledgements that any queue had, from before it until each has acknowledged a message that
 * was sent after it.
 */
public final class RecoveryMain {
  private static final int PAUSE_MILLIS = 100;

  private RecoveryMain() {}

  public static void main(String[] unused) {
    int times = Integer.getInteger("chaos.times", 10);
    List<String> names =
        List.of(System.getProperty("chaos.nemeses", "kill-leader,zone-down,pause").split(","));
    Machine machine = Machine.probe();
    List<Nemesis> nemeses = Nemeses.possible(machine, names);
    try (ContainerCluster cluster =
            ContainerCluster.start(
                machine.lean(Nemeses.needs(nemeses)), ClusterOptions.of("recovery"));
        Probes probes = Probes.start(cluster, PAUSE_MILLIS)) {
      for (Nemesis nemesis : nemeses) {
        measure(cluster, probes, nemesis, times);
      }
    }
    System.exit(0);
  }

  private static void measure(ContainerCluster cluster, Probes probes, Nemesis nemesis, int times) {
    List<Long> gaps = new ArrayList<>();
    Random chance = new Random(times);
    for (int i = 0; i < times; i++) {
      awaitSettled(cluster);
      long before = System.nanoTime();
      probes.awaitAllSince(before);
      long quiet = System.nanoTime();
      Fault fault = nemesis.inject(cluster, chance);
      // Before this moment a message may still have been taken by who was to be hit.
      long injected = System.nanoTime();
      probes.awaitAllSince(injected);
      long gap = probes.longestGaps(quiet, injected).getFirst().millis();
      gaps.add(gap);
      fault.heal();
      cluster.awaitReady();
      System.out.printf(
          "%s %d of %d at %s: %d ms%n", nemesis.name(), i + 1, times, fault.target(), gap);
    }
    Collections.sort(gaps);
    System.out.printf(
        "%s: %d times, median %d ms, 95 %% %d ms, worst %d ms%n",
        nemesis.name(),
        times,
        gaps.get(times / 2),
        gaps.get(Math.min(times - 1, times * 95 / 100)),
        gaps.getLast());
  }

  /** Every node leads some queues again, and no earlier fault still prolongs its timeouts. */
  private static void awaitSettled(ContainerCluster cluster) {
    await("leaders are balanced and election timeouts are the configured ones")
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofSeconds(1))
        .until(() ->
            cluster.notSpread().isEmpty()
                && cluster.nodes().stream().allMatch(RecoveryMain::hasConfiguredTimeout));
  }

  private static boolean hasConfiguredTimeout(ContainerNode node) {
    return node.said("election timeout raised") <= node.said("election timeout lowered");
  }
}
