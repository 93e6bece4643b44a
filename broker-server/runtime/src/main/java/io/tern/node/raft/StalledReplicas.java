package io.tern.node.raft;

import io.tern.node.raft.ratis.RatisMeters;
import io.tern.node.raft.recovery.PartitionMarks;
import io.tern.node.raft.recovery.PartitionMarks.Mark;
import io.tern.node.raft.recovery.StallRule;
import io.tern.node.raft.recovery.Standing;
import io.tern.node.raft.replica.Replica;
import io.tern.node.raft.replica.ReplicaFailure;
import io.tern.state.PartitionId;
import io.tern.state.limits.CatchUpLimits;
import io.tern.state.limits.HealthLimits;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.ratis.util.function.CheckedRunnable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Helps the replicas of this node that make no progress while their group does: with a new leader,
 * a reopening, and at last a rebuild (docs/design/replication.md). {@link RaftMaintenance} calls it
 * once a second, from one thread.
 */
public final class StalledReplicas {

  private static final Logger LOG = LoggerFactory.getLogger(StalledReplicas.class);

  /** Asks the leader of a partition, on another node, to hand over. It must not block. */
  @FunctionalInterface
  public interface LeaderChange {
    CompletableFuture<?> ask(PartitionId partition, String leader, String successor);
  }

  /** The answer of a leader that was asked to commit an entry before a rebuild. */
  private record Proof(long stalledAt, CompletableFuture<Standing> answer) {}

  private final String self;
  private final HostedReplicas hosted;
  private final RaftPorts ports;
  private final Map<PartitionId, StallRule> rules = new HashMap<>();

  private final Map<PartitionId, Proof> proofs = new HashMap<>();

  private volatile Function<PartitionId, Map<String, ReplicaStatus>> others = _ -> Map.of();
  private volatile LeaderChange leaderChange = (_, _, _) -> new CompletableFuture<>();
  private volatile int patienceRounds = CatchUpLimits.STALL_ROUNDS;
  private volatile int alerting;
  private volatile List<PartitionId> stalled = List.of();

  StalledReplicas(String self, HostedReplicas hosted, RaftPorts ports) {
    this.self = self;
    this.hosted = hosted;
    this.ports = ports;
  }

  /**
   * @param others the replicas of a partition by node, without the nodes that cannot be reached on
   *     both ports: a new replica would not repair the network. It must not block.
   */
  public void compareWith(
      Function<PartitionId, Map<String, ReplicaStatus>> others,
      LeaderChange leaderChange,
      int patienceRounds) {
    this.leaderChange = leaderChange;
    this.patienceRounds = patienceRounds;
    this.others = others;
  }

  /** How many replicas are stalled, or were so recently. */
  public int alerting() {
    return alerting;
  }

  /** The replicas that have stalled, and have applied nothing new since. */
  public List<PartitionId> stalled() {
    return stalled;
  }

  /** Forgets replicas that have left this node. */
  void retainOnly(Set<PartitionId> partitions) {
    rules.keySet().retainAll(partitions);
    proofs.keySet().retainAll(partitions);
    publish();
  }

  private void publish() {
    alerting = (int) rules.values().stream().filter(StallRule::raisesAlert).count();
    stalled =
        rules.entrySet().stream()
            .filter(rule -> rule.getValue().isStalled())
            .map(Map.Entry::getKey)
            .toList();
  }

  void look(ReplicaStatus own) throws IOException {
    PartitionId partition = own.partition();
    Map<String, ReplicaStatus> group = others.apply(partition);
    StallRule rule = rules.computeIfAbsent(partition, _ -> new StallRule(self));
    boolean isBusy = isBusy(partition);
    if (rule.leaderWithMajority(own, withProof(own, isBusy, group)).isPresent()) {
      proofs.remove(partition);
      orExit(
          partition,
          () ->
              hosted.rebuild(
                  partition,
                  "it stalled after entry " + own.appliedIndex() + ", with no sign of a bad disk"));
      return;
    }
    StallRule.Action action = rule.look(own, isBusy, group, patienceRounds);
    // A remedy may block this thread for minutes.
    publish();
    switch (action) {
      case NONE -> {}
      case REPLACE_LEADER ->
          replaceLeader(
              own, rule.leaderAhead(own, group).orElseThrow(), rule.successor(own, group));
      case REOPEN -> {
        warn(own, "it is reopened");
        orExit(partition, () -> hosted.reopen(partition));
      }
      case REBUILD -> askForProof(own, rule.leaderWithMajority(own, group));
      case ALLOW_REBUILD -> hosted.marks(partition).clear(Mark.REBUILT);
    }
  }

  private void replaceLeader(ReplicaStatus own, String leader, Optional<String> successor) {
    if (successor.isEmpty()) {
      warn(own, "no other voter can take over from " + leader);
      return;
    }
    warn(own, leader + " is asked to hand over to " + successor.get());
    var _ =
        leaderChange
            .ask(own.partition(), leader, successor.get())
            .whenComplete((_, failure) -> {
              if (failure != null) {
                warn(
                    own,
                    leader + " has not handed over: " + RaftFailure.causeOf(failure).getMessage());
              }
            });
  }

  private boolean isBusy(PartitionId partition) {
    Replica replica = hosted.require(partition);
    return (replica.shelf().isTransferring() && !replica.shelf().isBackingOff())
        || replica.pauses.isInStep()
        || Optional.ofNullable(hosted.division(partition))
            .flatMap(RatisMeters::ofLog)
            .flatMap(RatisMeters::runningTask)
            .isPresent();
  }

  /** Only a restart helps if Ratis cannot close the replica. */
  private void orExit(PartitionId partition, CheckedRunnable<IOException> remedy)
      throws IOException {
    CompletableFuture<Void> done = new CompletableFuture<>();
    var _ =
        done.orTimeout(HealthLimits.WORKER_EXIT_MILLIS, TimeUnit.MILLISECONDS)
            .exceptionally(late -> {
              var stuck = new IllegalStateException("A stalled replica cannot be closed", late);
              ports.fatal().accept(new ReplicaFailure(partition, stuck));
              return null;
            });
    try {
      remedy.run();
    } finally {
      done.complete(null);
    }
  }

  /** The statuses are some seconds old, so the leader has to commit an entry now. */
  private void askForProof(ReplicaStatus own, Optional<String> leader) {
    PartitionId partition = own.partition();
    PartitionMarks marks = hosted.marks(partition);
    proofs.remove(partition);
    if (marks.find(Mark.REBUILT).isPresent()) {
      warn(own, "a rebuild has not helped, and is not repeated");
    } else if (leader.isEmpty()) {
      warn(own, "it is not rebuilt while the other replicas are no majority");
    } else {
      warn(own, "it is rebuilt if " + leader.get() + " can commit without it");
      proofs.put(
          partition,
          new Proof(own.appliedIndex(), ports.fetcher().prepare(partition, leader.get())));
    }
  }

  /** The other replicas that have applied the entry which the leader committed as its proof. */
  private Map<String, ReplicaStatus> withProof(
      ReplicaStatus own, boolean isBusy, Map<String, ReplicaStatus> group) {
    Proof proof = proofs.get(own.partition());
    if (proof == null
        || isBusy
        || own.appliedIndex() != proof.stalledAt()
        || proof.answer().state() != Future.State.SUCCESS
        || !proof.answer().resultNow().leads()) {
      return Map.of();
    }
    Map<String, ReplicaStatus> proven = new HashMap<>(group);
    proven.values().removeIf(other -> other.appliedIndex() < proof.answer().resultNow().index());
    return proven;
  }

  private static void warn(ReplicaStatus own, String remedy) {
    LOG.warn(
        "replica stalled partition={} applied={} remedy={}",
        own.partition().number(),
        own.appliedIndex(),
        remedy);
  }
}
