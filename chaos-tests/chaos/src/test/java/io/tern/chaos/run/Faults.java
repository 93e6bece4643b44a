package io.tern.chaos.run;

import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.history.FaultEvent;
import io.tern.chaos.history.Recorder;
import io.tern.chaos.nemesis.Fault;
import io.tern.chaos.nemesis.Impact;
import io.tern.chaos.nemesis.Nemesis;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/** Injects the faults of a plan, heals them and records when. Used by {@link ChaosRun}. */
final class Faults {
  private record Injected(Nemesis nemesis, Fault fault, long atNanos) {}

  private final ContainerCluster cluster;
  private final Recorder recorder;
  private final long seed;
  private final Random chance;
  private final AvailabilityProbes availability;
  private int steps;

  Faults(ContainerCluster cluster, Recorder recorder, AvailabilityProbes availability, long seed) {
    this.availability = availability;
    this.cluster = cluster;
    this.recorder = recorder;
    this.seed = seed;
    this.chance = new Random(seed);
  }

  /**
   * Does one step. Its faults last until the healthy nodes serve, or have failed to for too long.
   * Afterwards all nodes are ready.
   */
  void pass(Step step) {
    String title = "step %d (%s)".formatted(++steps, step);
    Deque<Injected> injected = new ArrayDeque<>();
    List<Long> healed = new ArrayList<>();
    try {
      for (Nemesis nemesis : step.nemeses()) {
        long at = System.nanoTime();
        Fault fault = nemesis.inject(cluster, chance);
        injected.push(new Injected(nemesis, fault, at));
        System.out.printf(
            "  seed %d: %s at %s: %s%n", seed, nemesis.name(), fault.target(), fault.detail());
      }
      Fault.hold(step.holdMillis());
      List<Impact> impacts = injected.stream().map(each -> each.fault().impact()).toList();
      availability.probe("during " + title, Impact.mustServe(cluster.zones(), impacts));
    } finally {
      // Healed whatever happens: the drain afterwards needs a whole cluster.
      for (Injected each : injected) {
        healed.add(System.nanoTime());
        each.fault().heal();
      }
    }
    cluster.awaitReady();
    long recovered = System.nanoTime();
    int i = 0;
    for (Injected each : injected) {
      Fault fault = each.fault();
      recorder.fault(
          new FaultEvent(
              each.nemesis().name(),
              fault.target(),
              fault.detail(),
              each.atNanos(),
              healed.get(i++),
              recovered));
    }
    availability.probe("after " + title, cluster.endpoints().keySet());
    Fault.hold(step.calmMillis());
  }
}
