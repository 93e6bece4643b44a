package io.tern.node.raft;

import io.tern.node.config.WallClock;
import io.tern.node.raft.disk.DiskProbe;
import io.tern.node.raft.ratis.RatisMeters;
import io.tern.node.raft.ratis.RatisNames;
import io.tern.node.raft.replica.Replica;
import io.tern.node.raft.workarounds.RaftConnections;
import io.tern.proto.peer.HealthReport;
import io.tern.state.PartitionId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/** What the watchdog sees of replication. Only the two probes wait for the disk or for a lock. */
public final class RaftProgress {
  /**
   * One open replica.
   *
   * @param write the number of the log's running write or sync, or null
   * @param isApplying whether committed entries are waiting to be applied
   */
  public record Sample(
      PartitionId partition,
      Set<String> voters,
      boolean leads,
      @Nullable Long write,
      long appliedIndex,
      boolean isApplying) {}

  private final HostedReplicas hosted;
  private final DiskProbe disk;

  RaftProgress(HostedReplicas hosted, DiskProbe disk) {
    this.hosted = hosted;
    this.disk = disk;
  }

  public List<Sample> samples() {
    return open().map(RaftProgress::sample).toList();
  }

  private Stream<RaftServer.Division> open() {
    return hosted.partitions().stream()
        .flatMap(partition -> Stream.ofNullable(hosted.division(partition)))
        .filter(division -> RatisNames.isOpen(division.getInfo()));
  }

  private static Sample sample(RaftServer.Division division) {
    Replica replica = (Replica) division.getStateMachine();
    long applied = replica.applied().index().index();
    // It is paused while it opens a fetched checkpoint, which takes as long as that is large.
    boolean isRunning = replica.getLifeCycleState() == LifeCycle.State.RUNNING;
    return new Sample(
        RatisNames.partition(division.getMemberId().getGroupId()),
        division.getRaftConf().getCurrentPeers().stream()
            .map(voter -> voter.getId().toString())
            .collect(Collectors.toSet()),
        division.getInfo().isLeader(),
        RatisMeters.ofLog(division).flatMap(RatisMeters::runningTask).orElse(null),
        applied,
        isRunning && division.getRaftLog().getLastCommittedIndex() > applied);
  }

  /** Writes and syncs a small file. Returns the milliseconds taken, which elections allow for. */
  public long probeDisk() {
    synchronized (disk) {
      WallClock clock = WallClock.system();
      long beganNanos = clock.monotonicNanos();
      try {
        disk.probe();
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
      long millis = TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - beganNanos);
      hosted.timeouts().diskTook(millis);
      return millis;
    }
  }

  /** Returns when it has had each replica's lock, which appends need and heartbeats do not. */
  public void probeLocks() {
    open()
        .forEach(division -> {
          synchronized (division) {
            var _ = division.getId();
          }
        });
  }

  public List<Executor> loops() {
    return RaftConnections.loops(Objects.requireNonNull(hosted.server()));
  }

  /** Sets what answers the reports that arrive on the Raft port. It must not block. */
  public void answerWith(UnaryOperator<HealthReport> answers) {
    hosted.healthCalls().answerWith(answers);
  }

  /** Sends a report to the Raft port of a member, and gets that member's. */
  public CompletableFuture<HealthReport> compare(String peer, HealthReport own) {
    return hosted.healthCalls().call(Objects.requireNonNull(hosted.server()), peer, own);
  }
}
