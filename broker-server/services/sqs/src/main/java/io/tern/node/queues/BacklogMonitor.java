package io.tern.node.queues;

import io.tern.disk.StoreClosed;
import io.tern.node.config.PeriodicTask;
import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.ResourceMeters;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.raft.RoundWorker;
import io.tern.node.raft.disk.DiskReserve;
import io.tern.node.service.NodeContext;
import io.tern.proto.backlog.BacklogReport;
import io.tern.proto.backlog.Headroom;
import io.tern.state.Command;
import io.tern.state.ControlCommand;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.DeletedQueue;
import io.tern.state.limits.BacklogLimits;
import io.tern.state.limits.ControlLimits;
import io.tern.state.limits.StatsLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the queues and topics to throttle. Every second, each node tells the leaders what it has
 * left, gets their reports, and derives the same {@link Throttles} as the other nodes.
 */
public final class BacklogMonitor implements LeaderComponent {
  private static final Logger LOG = LoggerFactory.getLogger(BacklogMonitor.class);
  private static final LeaderCall<Headroom, BacklogReport> REPORT =
      LeaderCall.of(
          "queues.backlogs",
          Codec.of(Headroom.parser()),
          Codec.of(BacklogReport.parser()),
          (term, headroom, _) ->
              CompletableFuture.completedFuture(
                  term.leaderTask(BacklogTask.class).exchange(headroom)));

  private final NodeContext node;

  private final DiskReserve disk;
  private final ResourceMeters meters;
  private final RecentRounds<PartitionId, BacklogReport> reports = new RecentRounds<>();
  private final Set<PartitionId> asked = ConcurrentHashMap.newKeySet();
  private int turn;
  private long shortRounds;

  /** Doubles while erasing is not enough, so that few more are erased than is needed. */
  private int erasedAtOnce = 1;

  private CompletableFuture<?> erasing = CompletableFuture.completedFuture(null);
  private volatile Throttles throttles = Throttles.NONE;

  public BacklogMonitor(NodeContext node) {
    this.node = node;

    this.disk = new DiskReserve(node.config().dataDirectory());
    this.meters =
        node.metrics()
            .resources(List.of("reason", "account", "resource"), StatsLimits.METERED_CONNECTORS);
  }

  @Override
  public void join(LeaderTerm term) {
    if (!term.partition().isCatalogue()) {
      PartitionBacklogs backlogs = new PartitionBacklogs(term.partition(), node.mirror());
      QueueLeaderTask.of(term).listen(backlogs);
      term.add(new BacklogTask(backlogs, node.mirror(), () -> throttles));
    }
  }

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return List.of(REPORT);
  }

  @Override
  public void read() {
    meters.show(
        throttles
            .all()
            .distinct()
            .map(each ->
                new ResourceMeters.Reading(
                    List.of(
                        each.reason().name().toLowerCase(Locale.ROOT), each.account(), each.name()),
                    1,
                    List.of(MeterName.BACKLOG_THROTTLED.max(1))))
            .toList());
  }

  /** The size of each account's messages at the last round. */
  public Map<String, Long> bytesByAccount() {
    return throttles.bytesByAccount();
  }

  /** The rounds end with the node's timer. */
  public void start() {
    node.directory().throttleWith(queue -> throttles.ofSendsTo(queue).map(Throttled::refusal));
    Executor worker = RoundWorker.named("backlogs");
    PeriodicTask.start(
        node.timer(),
        "measuring backlogs",
        BacklogLimits.BACKLOG_ROUND_MILLIS,
        () -> worker.execute(this::round));
  }

  private void round() {
    Headroom.Builder own = Headroom.newBuilder().setNode(node.config().nodeId());
    disk.shortHeadroomBytes().ifPresent(own::setDiskBytes);
    node.memory().shortHeadroomBytes().ifPresent(own::setMemoryBytes);
    List<PartitionId> partitions = node.mirror().cluster().existing();
    for (int i = 0; i < Math.min(partitions.size(), BacklogLimits.PARTITIONS_PER_ROUND); i++) {
      turn = turn % partitions.size() + 1;
      PartitionId partition = partitions.get(turn - 1);
      try {
        node.router().term(partition).ifPresent(term -> measure(term, own.build()));
        ask(
            partition,
            node.replicas().apply(partition).isPresent()
                ? own.build()
                : Headroom.getDefaultInstance());
      } catch (StoreClosed | IllegalArgumentException | RejectedExecutionException closed) {
        LOG.debug(
            "backlogs were not measured, because the replica is closed partition={}",
            partition.number(),
            closed);
      } catch (RuntimeException failure) {
        LOG.warn("backlogs could not be measured partition={}", partition.number(), failure);
      }
    }
    throttles =
        new Throttles(
            reports.endRound(), account -> MaximumSize.bytesOfAccount(node.mirror(), account) > 0);
    shortRounds = throttles.isEmpty() ? 0 : shortRounds + 1;
    if (shortRounds % BacklogLimits.ROUNDS_PER_ERASURE == 1 && erasing.isDone()) {
      node.router().term(PartitionId.CATALOGUE).ifPresent(this::eraseDeletedQueues);
    }
  }

  private void eraseDeletedQueues(LeaderTerm catalogue) {
    erasedAtOnce = shortRounds == 1 ? 1 : erasedAtOnce;
    List<Command> erasures = new ArrayList<>();
    node.mirror()
        .stoppedQueues()
        .deleted()
        .filter(each -> throttles.needsRoomOf(each.definition().name().account()))
        .sorted(Comparator.comparingLong(DeletedQueue::messages).reversed())
        .limit(erasedAtOnce)
        .forEach(each -> {
          LOG.warn(
              "erasing a deleted queue early, because space is short account={} queue={}",
              each.definition().name().account(),
              each.name());
          erasures.add(new ControlCommand.EraseQueue(each.definition().queue()));
        });
    erasedAtOnce = Math.clamp(2L * erasures.size(), 1, ControlLimits.DUE_QUEUES);
    if (!erasures.isEmpty()) {
      erasing = catalogue.execute(erasures);
    }
  }

  private void measure(LeaderTerm term, Headroom own) {
    long endNanos =
        node.clock().monotonicNanos()
            + TimeUnit.MILLISECONDS.toNanos(BacklogLimits.SAMPLING_MILLIS);
    term.leaderTask(BacklogTask.class)
        .measure(own, term.rows(), () -> node.clock().monotonicNanos() - endNanos < 0);
  }

  /** The last report counts during an election, and until a new leader has measured. */
  private void ask(PartitionId partition, Headroom own) {
    if (!asked.contains(partition)) {
      CompletableFuture<BacklogReport> answer = node.router().ask(partition, REPORT, own);
      asked.add(partition);
      var _ =
          answer.whenComplete((report, _) -> {
            if (report != null && report.hasHeadroom()) {
              reports.put(partition, report);
            }
            asked.remove(partition);
          });
    }
  }
}
