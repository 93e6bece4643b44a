package io.tern.chaos.run;

import io.tern.chaos.checker.Verdict;
import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.container.ContainerNode;
import io.tern.chaos.container.HostNames;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.History;
import io.tern.chaos.history.Operation;
import io.tern.chaos.nemesis.Fault;
import io.tern.chaos.report.Trend;
import io.tern.client.TernClient;
import io.tern.commandline.Outcome;
import io.tern.commandline.Tern;
import io.tern.proto.cluster.ClusterGrpc;
import io.tern.proto.cluster.DescribeClusterRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A long run in rounds of five minutes. Each has three faults and one backup, while the log is
 * archived. The first node is spared from restarts, and is measured.
 */
final class Soak implements ChaosRun.Procedure {
  static final Duration ROUND = Duration.ofMinutes(5);
  static final int FAULTS_IN_A_ROUND = 3;

  /** Shorter runs are still filling caches and compiling code in their second half. */
  private static final int ROUNDS_FOR_TRENDS = 12;

  private static final int SAMPLES_IN_A_ROUND = 6;

  /** Measuring the heap pauses the node, so the latency charts leave out this time after it. */
  private static final long DISTURBED_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final RunPlan plan;
  private final int rounds;
  private final Path folder;
  private final List<NodeUsage> usage = new ArrayList<>();
  private long nextSampleNanos;

  /**
   * @param plan has the steps of all rounds
   * @param folder an empty one, for the backups
   */
  Soak(RunPlan plan, Path folder) {
    this.plan = plan;
    this.rounds = plan.steps().size() / FAULTS_IN_A_ROUND;
    this.folder = folder;
  }

  @Override
  public List<Verdict> run(ContainerCluster cluster, Faults faults) {
    ContainerNode watched = cluster.nodes().getFirst();
    cluster.spare(watched);
    long pid = watched.pid();
    Tern tern = command(cluster);
    String backups = folder.resolve("backups").toString();
    Process archiver = startArchiver(tern, backups);
    List<String> problems = new ArrayList<>();
    try {
      nextSampleNanos = System.nanoTime();
      for (int round = 0; round < rounds && problems.isEmpty(); round++) {
        for (int fault = 0; fault < FAULTS_IN_A_ROUND; fault++) {
          measure(watched, 1);
          faults.pass(plan.steps().get(round * FAULTS_IN_A_ROUND + fault));
        }
        measure(watched, 1);
        problems.addAll(failure(tern, "cluster", "backup", backups, "--keep=2", "--verify"));
        if (round == rounds / 3) {
          problems.addAll(failure(tern, "encryption", "rotate"));
        }
        measure(watched, SAMPLES_IN_A_ROUND - FAULTS_IN_A_ROUND - 1);
        System.out.printf("  round %d of %d: %s%n", round + 1, rounds, usage.getLast());
      }
      if (!archiver.isAlive() || !isArchiveComplete(cluster)) {
        problems.add("the log archive has stopped or has a gap; see " + folder);
      }
    } finally {
      archiver.destroyForcibly().onExit().join();
    }
    problems.addAll(failure(tern, "cluster", "backup", backups, "--verify"));
    if (watched.pid() != pid) {
      problems.add(watched.nodeId() + " was restarted");
    }
    return List.of(new Verdict("operation", rounds, problems.size(), problems, Map.of()), growth());
  }

  private Tern command(ContainerCluster cluster) {
    Map<String, String> environment =
        new HashMap<>(cluster.secrets().rootClients().environment(cluster.grpcTargets().values()));
    // A backup calls each leader by its host name.
    environment.put(
        "JDK_JAVA_OPTIONS", HostNames.jvmOption(cluster.nodes(), folder.resolve("hosts")));
    return new Tern(environment, ROUND.toSeconds());
  }

  private Process startArchiver(Tern tern, String backups) {
    try {
      Process archiver =
          tern.start(folder.resolve("archiver.log"), "cluster", "backup", backups, "--follow");
      Runtime.getRuntime().addShutdownHook(new Thread(archiver::destroyForcibly));
      return archiver;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isArchiveComplete(ContainerCluster cluster) {
    try (TernClient root = cluster.secrets().rootClients().tern(cluster.grpcTargets().values())) {
      return root
          .call(ClusterGrpc.getDescribeClusterMethod(), DescribeClusterRequest.getDefaultInstance())
          .getLogReadersList()
          .stream()
          .anyMatch(reader ->
              reader.getGapMillis() == 0 && reader.getBehindMillis() < ROUND.toMillis() / 2);
    }
  }

  private static List<String> failure(Tern tern, String... arguments) {
    Outcome outcome = tern.run(arguments);
    return outcome.exit() == 0 ? List.of() : List.of(String.join(" ", arguments) + ": " + outcome);
  }

  private void measure(ContainerNode node, int times) {
    for (int i = 0; i < times; i++) {
      nextSampleNanos += ROUND.toNanos() / SAMPLES_IN_A_ROUND;
      Fault.hold((int) TimeUnit.NANOSECONDS.toMillis(nextSampleNanos - System.nanoTime()));
      usage.add(NodeUsage.of(node));
    }
  }

  private Verdict growth() {
    List<Trend> judged =
        rounds < ROUNDS_FOR_TRENDS
            ? List.of()
            : NodeUsage.trends(usage).stream().filter(Trend::mustLevelOff).toList();
    List<String> rising = judged.stream().filter(Trend::keepsRising).map(Trend::summary).toList();
    return new Verdict("growth", judged.size(), rising.size(), rising, Map.of());
  }

  /** Latency is shown and does not decide, because it depends on the machine. */
  List<Trend> trends(History history) {
    List<Trend> trends = new ArrayList<>(NodeUsage.trends(usage));
    List<Operation> sends =
        history.operations().stream()
            .filter(
                each -> each.isOk() && each.call() instanceof Call.Send && each.node().equals("n1"))
            .toList();
    trends.add(latency(sends, 50));
    trends.add(latency(sends, 99));
    trends.addAll(NodeUsage.risingClasses(usage));
    return trends;
  }

  private Trend latency(List<Operation> sends, int percentile) {
    List<Trend.Sample> samples = new ArrayList<>();
    for (int i = 1; i < usage.size(); i++) {
      long from = usage.get(i - 1).nanos() + DISTURBED_NANOS;
      long until = usage.get(i).nanos();
      long[] sorted =
          sends.stream()
              .filter(send -> send.endedNanos() > from && send.endedNanos() <= until)
              .mapToLong(send -> send.endedNanos() - send.invokedNanos())
              .sorted()
              .toArray();
      if (sorted.length > 0) {
        samples.add(new Trend.Sample(until, sorted[sorted.length * percentile / 100] / 1e6));
      }
    }
    return new Trend("Send latency, p" + percentile + ", in ms", false, samples);
  }
}
