package io.tern.chaos.run;

import io.tern.chaos.Concurrently;
import io.tern.chaos.Security;
import io.tern.chaos.container.Capability;
import io.tern.chaos.container.ClusterOptions;
import io.tern.chaos.container.Machine;
import io.tern.chaos.nemesis.Nemeses;
import io.tern.chaos.nemesis.Nemesis;
import io.tern.chaos.workload.Workloads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * Runs seed after seed until the time is up: what {@code make chaos} calls. Settings are system
 * properties: {@code chaos.seed}, {@code chaos.seeds}, {@code chaos.minutes}, {@code chaos.steps},
 * {@code chaos.rate} in operations per second, {@code chaos.partitions} of data, {@code
 * chaos.nodes}, {@code chaos.logBytes} between checkpoints, {@code chaos.security} (see {@link
 * Security#parse}), {@code chaos.parallel} runs at a time, {@code chaos.nemeses}, {@code
 * chaos.workloads}, and {@code chaos.each} for each of the nemeses once, alone, instead of random
 * mixtures. Ends with 1 when a run was red.
 */
public final class ChaosMain {
  private static final int STEPS = 4;
  private static final int EACH_MILLIS = 2_000;

  /** From two data partitions to what a cluster has by default; the seed chooses. */
  private static final int PARTITIONS = 6;

  private static final int ZONES = 3;
  private static final int SHORT_LOG_BYTES = 64 << 10;
  private static final int USUAL_LOG_BYTES = 1 << 20;

  private ChaosMain() {}

  public static void main(String[] unused) {
    Machine machine = Machine.probe();
    machine.missing().forEach((what, why) -> System.out.println("without " + what + ": " + why));
    if (!machine.has(Capability.DOCKER)) {
      System.exit(2);
    }
    long first = Long.getLong("chaos.seed", 1);
    long seeds = Long.getLong("chaos.seeds", 1);
    long end = System.nanoTime() + Duration.ofMinutes(Long.getLong("chaos.minutes", 600)).toNanos();
    String names = System.getProperty("chaos.nemeses", "");
    List<Nemesis> nemeses =
        names.isBlank()
            ? Nemeses.possible(machine)
            : Nemeses.possible(machine, List.of(names.split(",")));
    List<String> workloads =
        Workloads.names().stream()
            .filter(name -> chosen("chaos.workloads", name))
            .filter(name -> nemeses.stream().allMatch(nemesis -> nemesis.allows(name)))
            .toList();
    AtomicLong next = new AtomicLong(first);
    AtomicInteger red = new AtomicInteger();
    Concurrently.forEach(
        IntStream.range(0, Integer.getInteger("chaos.parallel", 1)).boxed().toList(),
        _ -> {
          for (long seed = next.getAndIncrement();
              seed < first + seeds && System.nanoTime() < end;
              seed = next.getAndIncrement()) {
            if (!isGreen(machine, plan(machine, seed, nemeses, workloads))) {
              red.incrementAndGet();
            }
          }
        });
    System.out.println(red.get() == 0 ? "all green" : red + " runs were red");
    System.exit(red.get() == 0 ? 0 : 1);
  }

  private static boolean isGreen(Machine machine, RunPlan plan) {
    long seed = plan.seed();
    ClusterOptions options =
        ClusterOptions.of(plan.name())
            .withNodes(nodes(seed))
            .withLogBytes(logBytes(seed))
            .withPartitions(partitions(seed))
            .withSecurity(security(seed));
    for (Nemesis nemesis : plan.nemeses()) {
      options = nemesis.adapt(options);
    }
    System.out.printf(
        "seed %d: %d nodes, options: %s, security: %s, %s%n",
        seed,
        options.nodes(),
        String.join(" ", options.nodeFlags()),
        options.security(),
        plan.steps());
    ChaosRun.Result result;
    try {
      result = ChaosRun.execute(machine, options, plan);
    } catch (RuntimeException failure) {
      // Usually a cluster that did not start. The remaining seeds still run.
      System.out.printf("chaos %s: RED without a report: %s%n", plan.name(), failure);
      return false;
    }
    System.out.println(Reports.write(result));
    return result.isGreen();
  }

  private static Security security(long seed) {
    String forced = System.getProperty("chaos.security", "");
    return forced.isBlank() ? Security.ofSeed(seed) : Security.parse(forced);
  }

  private static RunPlan plan(
      Machine machine, long seed, List<Nemesis> nemeses, List<String> workloads) {
    // All nodes share one machine, and each costs CPU time before it serves a call.
    int usualRate = RunPlan.OPERATIONS_PER_SECOND * ZONES / Math.max(ZONES, nodes(seed));
    int rate = Integer.getInteger("chaos.rate", usualRate);
    if (Boolean.getBoolean("chaos.each")) {
      return RunPlan.each("each-" + seed, seed, nemeses, workloads, rate, EACH_MILLIS);
    }
    RunPlan plan =
        RunPlan.random(seed, Integer.getInteger("chaos.steps", STEPS), nemeses, workloads, rate);
    if (!System.getProperty("chaos.nemeses", "").isBlank()) {
      return plan;
    }
    // Chance alone would seldom reach what these kinds of cluster are for.
    if (nodes(seed) > ZONES && machine.has(Capability.LINKS)) {
      plan = plan.after(Nemeses.zonePortCut());
    }
    return logBytes(seed) < USUAL_LOG_BYTES ? plan.after(Nemeses.leftBehind()) : plan;
  }

  /** Every fourth seed has two nodes in each zone. */
  private static int nodes(long seed) {
    return Integer.getInteger("chaos.nodes", seed % 4 == 0 ? 2 * ZONES : ZONES);
  }

  /** Four seeds of five have a short log. */
  private static int logBytes(long seed) {
    return Integer.getInteger("chaos.logBytes", seed % 5 == 0 ? USUAL_LOG_BYTES : SHORT_LOG_BYTES);
  }

  private static int partitions(long seed) {
    // Faults of disks need a data partition on every node, and a move needs two.
    int least = Math.max(2, Math.ceilDiv(nodes(seed), ZONES));
    return Integer.getInteger(
        "chaos.partitions", Math.max(least, 1 + Math.floorMod(seed, PARTITIONS)));
  }

  /** Everything is, unless a list was given. */
  static boolean chosen(String property, String name) {
    return Optional.ofNullable(System.getProperty(property))
        .filter(list -> !list.isBlank())
        .map(list -> List.of(list.split(",")).contains(name))
        .orElse(true);
  }
}
