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
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Measures how long queues take no message because of a fault: what {@code make measure
 * NAME=recovery} calls. Faults are those named by {@code chaos.nemeses}, each {@code chaos.times}
 * times; every queue is tried at every node all the time. The gap of a fault is the longest time
 * between two acknowledgements that any queue had through the healthy nodes. It also measures the
 * time from the end of the fault, which starts a node that was down, until all nodes are ready.
 */
public final class RecoveryMain {
  private static final int PAUSE_MILLIS = 100;

  /** After a gray failure queues may serve at first, and pause when their leader hands over. */
  private static final int GRAY_HOLD_MILLIS = 8_000;

  private static final List<String> CLEAN_FAULTS =
      List.of("kill-leader", "zone-down", "pause", "partition-one-way");

  private RecoveryMain() {}

  public static void main(String[] unused) {
    int times = Integer.getInteger("chaos.times", 10);
    String chosen = System.getProperty("chaos.nemeses", "");
    List<String> names =
        chosen.isBlank()
            ? Stream.concat(CLEAN_FAULTS.stream(), Nemeses.gray().stream().map(Nemesis::name))
                .toList()
            : List.of(chosen.split(","));
    Machine machine = Machine.probe();
    machine.missing().forEach((what, why) -> System.out.println("without " + what + ": " + why));
    List<Nemesis> nemeses = Nemeses.possible(machine, names);
    try (ContainerCluster cluster =
        ContainerCluster.start(
            machine.lean(Nemeses.needs(nemeses)), ClusterOptions.of("recovery"))) {
      nemeses.forEach(nemesis -> nemesis.prepare(cluster));
      try (Probes probes = Probes.start(cluster, PAUSE_MILLIS)) {
        nemeses.forEach(nemesis -> measure(cluster, probes, nemesis, times));
      }
    }
    System.exit(0);
  }

  private static void measure(ContainerCluster cluster, Probes probes, Nemesis nemesis, int times) {
    List<Long> gaps = new ArrayList<>();
    List<Long> returns = new ArrayList<>();
    Random chance = new Random(times);
    for (int i = 0; i < times; i++) {
      awaitSettled(cluster);
      probes.ignore(List.of());
      probes.awaitAllSince(System.nanoTime());
      long quiet = System.nanoTime();
      Fault fault = nemesis.inject(cluster, chance);
      System.out.printf(
          "%s %d of %d at %s: %s%n", nemesis.name(), i + 1, times, fault.target(), fault.detail());
      if (fault.impact().unhealthy().size() < cluster.nodes().size()) {
        probes.ignore(fault.impact().unhealthy());
      }
      Fault.hold(Nemeses.isGray(nemesis) ? GRAY_HOLD_MILLIS : 0);
      // Before this moment a message may still have been taken by who was to be hit.
      long injected = System.nanoTime();
      probes.awaitAllSince(injected);
      gaps.add(probes.longestGaps(quiet, injected).getFirst().millis());
      long healed = System.nanoTime();
      fault.heal();
      cluster.awaitReady();
      returns.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - healed));
      System.out.printf("  pause %d ms, ready after %d ms%n", gaps.getLast(), returns.getLast());
    }
    System.out.printf(
        "%s: %d times; pause: %s; ready after: %s%n",
        nemesis.name(), times, summary(gaps), summary(returns));
  }

  private static String summary(List<Long> millis) {
    List<Long> sorted = millis.stream().sorted().toList();
    return "median %d ms, 95 %% %d ms, worst %d ms"
        .formatted(
            sorted.get(sorted.size() / 2), sorted.get(sorted.size() * 95 / 100), sorted.getLast());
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
    // Each start of the JVM prints its options, and begins with the configured timeout.
    return node.log().reversed().stream()
        .takeWhile(line -> !line.contains("_JAVA_OPTIONS"))
        .filter(line -> line.contains("election timeout "))
        .findFirst()
        .map(line -> line.contains("lowered millis=500"))
        .orElse(true);
  }
}
