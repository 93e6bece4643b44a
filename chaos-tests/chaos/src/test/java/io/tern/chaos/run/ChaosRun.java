package io.tern.chaos.run;

import static org.awaitility.Awaitility.await;

import io.tern.chaos.Concurrently;
import io.tern.chaos.Security;
import io.tern.chaos.checker.Judgement;
import io.tern.chaos.checker.Verdict;
import io.tern.chaos.checker.WorkloadVerdicts;
import io.tern.chaos.container.ClusterOptions;
import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.container.ContainerNode;
import io.tern.chaos.container.Machine;
import io.tern.chaos.history.History;
import io.tern.chaos.history.Operation;
import io.tern.chaos.history.Recorder;
import io.tern.chaos.workload.Workload;
import io.tern.chaos.workload.WorkloadContext;
import io.tern.chaos.workload.Workloads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One run: a new cluster, all workloads on it, the faults of a plan while queues move, then heal,
 * drain and judge. A run that cannot end as planned is red, with the reason as a violation.
 */
final class ChaosRun {
  private static final Duration ALL_WORK_WITHIN = Duration.ofSeconds(60);

  /** Of the whole cluster, beside the verdicts of workloads. */
  private static final String CLUSTER = "cluster";

  /**
   * What came of it.
   *
   * @param seconds from the first operation to the end of the drain
   */
  record Result(
      RunPlan plan,
      Security security,
      History history,
      List<WorkloadVerdicts> verdicts,
      double seconds) {
    boolean isGreen() {
      return verdicts.stream().allMatch(WorkloadVerdicts::isGreen);
    }
  }

  /** What happens while the workloads run, if that is more than the steps of the plan. */
  interface Procedure {
    List<Verdict> run(ContainerCluster cluster, Faults faults);
  }

  private final RunPlan plan;
  private final Recorder recorder = new Recorder();
  private final List<Verdict> clusterVerdicts = new ArrayList<>();

  private ChaosRun(RunPlan plan) {
    this.plan = plan;
  }

  static Result execute(Machine machine, ClusterOptions options, RunPlan plan) {
    return execute(
        machine,
        options,
        plan,
        plan.movesReplicas() ? (cluster, faults) -> passMeasured(plan, cluster, faults) : null);
  }

  static Result execute(
      Machine machine, ClusterOptions options, RunPlan plan, @Nullable Procedure procedure) {
    ChaosRun run = new ChaosRun(plan);
    long began;
    try (ContainerCluster cluster = ContainerCluster.start(machine.lean(plan.needs()), options)) {
      plan.nemeses().forEach(nemesis -> nemesis.prepare(cluster));
      began = System.nanoTime();
      run.pass(cluster, procedure);
    }
    double seconds = (System.nanoTime() - began) / 1e9;
    History history = run.recorder.history();
    List<WorkloadVerdicts> verdicts = new ArrayList<>(Judgement.of(history));
    verdicts.add(new WorkloadVerdicts(CLUSTER, 0, 0, 0, run.clusterVerdicts));
    return new Result(plan, options.security(), history, verdicts, seconds);
  }

  private void pass(ContainerCluster cluster, @Nullable Procedure procedure) {
    List<Workload> workloads = workloads(cluster);
    String doing = "prepare";
    try (AvailabilityProbes availability = new AvailabilityProbes(cluster, recorder);
        ForcedMoves moves = new ForcedMoves(cluster)) {
      Faults faults = new Faults(cluster, recorder, availability, plan.seed());
      int partitions = availability.prepare();
      Concurrently.forEach(workloads, Workload::prepare);
      doing = "start";
      workloads.forEach(Workload::start);
      awaitAllWork();
      moves.start(recorder.history().queues(), partitions, plan.seed());
      if (procedure != null) {
        doing = plan.name();
        clusterVerdicts.addAll(procedure.run(cluster, faults));
      } else {
        for (Step step : plan.steps()) {
          doing = step.toString();
          faults.pass(step);
        }
      }
      doing = "stop";
      moves.stop();
      Concurrently.forEach(workloads, Workload::stop);
      doing = "drain";
      Concurrently.forEach(workloads, Workload::drain);
      clusterVerdicts.add(moves.verdict(recorder.history()));
      doing = "compare replicas";
      clusterVerdicts.add(ClusterChecks.replicas(cluster));
      clusterVerdicts.add(ClusterChecks.segments(cluster));
    } catch (RuntimeException | AssertionError failed) {
      String why = "while doing \"%s\": %s".formatted(doing, failed.getMessage());
      clusterVerdicts.add(new Verdict("course", 1, 1, List.of(why), Map.of()));
      Concurrently.forEach(workloads, Workload::stop);
    }
    clusterVerdicts.add(ClusterChecks.logs(cluster));
    if (cluster.security().authentication()) {
      clusterVerdicts.add(SecurityChecks.authentication(recorder.history()));
    }
    if (cluster.security().encryption()) {
      List<Path> folders = cluster.allNodes().stream().map(ContainerNode::data).toList();
      clusterVerdicts.add(SecurityChecks.encryption(recorder.history(), folders));
    }
  }

  /** Senders to every queue at every node, beside the workloads, tell what it costs. */
  private static List<Verdict> passMeasured(RunPlan plan, ContainerCluster cluster, Faults faults) {
    Verdict service;
    try (ServiceGaps gaps = ServiceGaps.start(cluster)) {
      for (Step step : plan.steps()) {
        gaps.measure(step.toString(), () -> faults.pass(step));
      }
      service = gaps.verdict();
    }
    return List.of(service, ClusterChecks.spread(cluster));
  }

  private List<Workload> workloads(ContainerCluster cluster) {
    int each = Math.max(1, plan.operationsPerSecond() / plan.workloads().size());
    List<Workload> workloads = new ArrayList<>();
    for (String name : plan.workloads()) {
      long seed = plan.seed() * 31 + name.hashCode();
      workloads.add(
          Workloads.create(
              name,
              new WorkloadContext(
                  cluster.endpoints(),
                  cluster.grpcTargets(),
                  cluster.secrets().clients(),
                  recorder,
                  seed,
                  each)));
    }
    return workloads;
  }

  /** The first fault comes when every workload has got something done. */
  private void awaitAllWork() {
    await("every workload works")
        .atMost(ALL_WORK_WITHIN)
        .pollInterval(Duration.ofMillis(200))
        .until(() -> {
          Set<String> working = new HashSet<>();
          for (Operation operation : recorder.history().operations()) {
            if (operation.isOk()) {
              working.add(operation.workload());
            }
          }
          return working.containsAll(plan.workloads());
        });
  }
}
