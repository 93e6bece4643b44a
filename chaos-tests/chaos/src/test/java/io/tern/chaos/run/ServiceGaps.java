package io.tern.chaos.run;

import io.tern.chaos.checker.Verdict;
import io.tern.chaos.container.ContainerCluster;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Measures for each step of a run the longest time that a queue took no message, whoever asked: one
 * election for a killed leader, and no more than that while replicas move. For {@link ChaosRun}.
 */
final class ServiceGaps implements AutoCloseable {
  /** The load of the workloads is there too, and six nodes share a small machine. */
  private static final int PAUSE_MILLIS = 500;

  private static final int SHOWN = 5;

  private final Probes probes;
  private final Map<String, Long> longestMillis = new TreeMap<>();

  private ServiceGaps(Probes probes) {
    this.probes = probes;
  }

  static ServiceGaps start(ContainerCluster cluster) {
    return new ServiceGaps(Probes.start(cluster, PAUSE_MILLIS));
  }

  /** Lets a step pass, until all queues go on after it. */
  void measure(String step, Runnable passing) {
    probes.awaitAllSince(System.nanoTime());
    long quiet = System.nanoTime();
    passing.run();
    long over = System.nanoTime();
    probes.awaitAllSince(over);
    List<Probes.Gap> gaps = probes.longestGaps(quiet, over);
    longestMillis.merge(step, gaps.getFirst().millis(), Math::max);
    System.out.printf("  %s: longest times that queues took no message:%n", step);
    gaps.stream().limit(SHOWN).forEach(gap -> System.out.println("    " + gap));
  }

  /** Never red: how long is too long depends on the machine. */
  Verdict verdict() {
    return new Verdict("service", longestMillis.size(), 0, List.of(), Map.copyOf(longestMillis));
  }

  @Override
  public void close() {
    probes.close();
  }
}
