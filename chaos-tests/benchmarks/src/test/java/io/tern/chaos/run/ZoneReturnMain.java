package io.tern.chaos.run;

import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Measures what clients notice of the loss of a zone and of its return, under steady load: what
 * {@code make measure NAME=zone-return} calls. {@code chaos.nodes} nodes as plain processes in
 * three zones; those of the last zone are killed, stay away for {@code chaos.awaySeconds}, and come
 * back. Prints how long queues took no message, and a line for each second with the calls done and
 * the CPU that each node used.
 */
public final class ZoneReturnMain {
  private static final int ZONES = 3;
  private static final int NODES = Integer.getInteger("chaos.nodes", 2 * ZONES);
  private static final int AWAY_SECONDS = Integer.getInteger("chaos.awaySeconds", 30);
  private static final int THREADS = Integer.getInteger("chaos.threads", 8);
  private static final int PER_SECOND = Integer.getInteger("chaos.perSecond", 400);
  private static final int STEADY_SECONDS = Integer.getInteger("chaos.steadySeconds", 30);
  private static final int AFTER_SECONDS = 10;
  private static final int LONGEST_SECONDS = 120;
  private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final Duration GOES_ON_WITHIN = Duration.ofSeconds(60);

  private ZoneReturnMain() {}

  public static void main(String[] unused) {
    try (TernCluster cluster = TernCluster.start(ClusterSpec.ofNodes("zone-return", NODES))) {
      List<NodeProcess> lost = inZone(cluster.nodes(), ZONES - 1);
      List<URI> endpoints = new ArrayList<>(cluster.endpoints());
      endpoints.removeAll(inZone(cluster.endpoints(), ZONES - 1));
      try (SteadyLoad load = SteadyLoad.start(endpoints, THREADS, PER_SECOND)) {
        List<NodeProcess> nodes = cluster.nodes();
        windows("warms up", nodes, load, STEADY_SECONDS);
        double before = median(windows("all zones", nodes, load, STEADY_SECONDS));

        long killed = System.nanoTime();
        lost.forEach(NodeProcess::kill);
        await("all queues go on")
            .atMost(GOES_ON_WITHIN)
            .pollInterval(Duration.ofMillis(10))
            .until(() -> load.everyQueueServedSince(killed));
        long gap = TimeUnit.NANOSECONDS.toMillis(load.longestGapNanos(killed));
        windows("zone away", nodes, load, AWAY_SECONDS);

        lost.forEach(NodeProcess::start);
        List<Double> returning = new ArrayList<>();
        for (int i = 0; i < LONGEST_SECONDS && !lost.stream().allMatch(NodeProcess::isReady); i++) {
          returning.addAll(windows("comes back", nodes, load, 1));
        }
        returning.addAll(windows("is back", nodes, load, AFTER_SECONDS));
        double least = returning.stream().mapToDouble(Double::doubleValue).min().orElse(0);
        System.out.printf(
            "longest time without service %d ms; %.0f calls a second before, %.0f median and"
                + " %.0f least while the zone came back: a dent of %.0f %%%n",
            gap, before, median(returning), least, 100 * (1 - least / before));
      }
    }
    System.exit(0);
  }

  /** Of nodes in their order every third is in the same zone, see {@link TernCluster}. */
  private static <T> List<T> inZone(List<T> ofNodes, int zone) {
    return IntStream.range(0, ofNodes.size())
        .filter(i -> i % ZONES == zone)
        .mapToObj(ofNodes::get)
        .toList();
  }

  /** Calls in each of the next seconds. */
  private static List<Double> windows(
      String phase, List<NodeProcess> nodes, SteadyLoad load, int seconds) {
    List<Double> rates = new ArrayList<>();
    for (int i = 0; i < seconds; i++) {
      long began = System.nanoTime();
      long calls = load.calls();
      List<Long> cpu = nodes.stream().map(ZoneReturnMain::cpuMillis).toList();
      await()
          .pollInterval(Duration.ofMillis(20))
          .until(() -> System.nanoTime() - began >= SECOND_NANOS);
      double passed = (double) (System.nanoTime() - began) / SECOND_NANOS;
      double rate = (load.calls() - calls) / passed;
      rates.add(rate);
      StringBuilder line = new StringBuilder("%-10s %5.0f calls/s, CPU".formatted(phase, rate));
      for (int node = 0; node < nodes.size(); node++) {
        long used = Math.max(0, cpuMillis(nodes.get(node)) - cpu.get(node));
        String name = nodes.get(node).address().nodeId();
        line.append(" %s %3.0f %%".formatted(name, used / passed / 10));
      }
      System.out.println(line);
    }
    return rates;
  }

  private static long cpuMillis(NodeProcess node) {
    return ProcessHandle.of(node.pid())
        .flatMap(process -> process.info().totalCpuDuration())
        .map(Duration::toMillis)
        .orElse(0L);
  }

  private static double median(List<Double> rates) {
    return rates.stream().sorted().toList().get(rates.size() / 2);
  }
}
