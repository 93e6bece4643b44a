package io.tern.node.cluster;

import io.tern.node.config.WallClock;
import io.tern.node.partition.CommandSender;
import io.tern.node.raft.RaftFailure;
import io.tern.state.MembershipCommand.RecordPlacement;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.catalogue.PeerId;
import io.tern.state.catalogue.Placement;
import io.tern.state.catalogue.ReplicaMove;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.placement.PlacementStep;
import io.tern.state.placement.PlacementStep.Work;
import io.tern.support.Backoff;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the steps that the planner wants, one of each partition at a time: the work, then its
 * record. The controller gives it each new plan; a step that the plan no longer wants is given up.
 */
final class MoveSteps {
  private static final Logger LOG = LoggerFactory.getLogger(MoveSteps.class);
  private static final Backoff BACKOFF = new Backoff(1_000, ClusterLimits.STEP_PAUSE_MILLIS);

  private final ReplicaWork work;
  private final CommandSender sender;
  private final WallClock clock;
  private final Runnable ended;
  private final TreeMap<PartitionId, Running> running = new TreeMap<>();
  private final TreeMap<PartitionId, Pause> pauses = new TreeMap<>();

  /**
   * @param ended told on any thread when a step has ended, well or not
   */
  MoveSteps(ReplicaWork work, CommandSender sender, WallClock clock, Runnable ended) {
    this.work = work;
    this.sender = sender;
    this.clock = clock;
    this.ended = ended;
  }

  private record Running(
      PlacementStep step,
      CompletableFuture<Void> working,
      CompletableFuture<Reply> recording,
      long begunNanos) {

    /** What is done of it stays done; it is only not waited for. */
    void giveUp() {
      recording.cancel(false);
      working.cancel(false);
    }
  }

  private record Pause(int failures, long untilNanos) {}

  /** Goes on with the plan. Returns at once. */
  void carryOut(List<PlacementStep> plan) {
    harvest();
    for (PlacementStep step : plan) {
      PartitionId partition = step.before().partition();
      Running now = running.get(partition);
      if (now != null && !now.step().equals(step)) {
        LOG.info("step given up {}", fields(now.step()));
        now.giveUp();
        running.remove(partition);
        now = null;
      }
      Pause pause = pauses.get(partition);
      if (now == null && (pause == null || clock.monotonicNanos() - pause.untilNanos() >= 0)) {
        begin(step);
      }
    }
  }

  /** Whether a step of that partition is under way. */
  boolean concern(PartitionId partition) {
    return running.containsKey(partition);
  }

  /** Nothing more is done by this controller; another one may go on. */
  void close() {
    running.values().forEach(Running::giveUp);
    running.clear();
  }

  private void begin(PlacementStep step) {
    if (step.work() != Work.RECORD) {
      LOG.info("step begun {}", fields(step));
    }
    CompletableFuture<Void> working = work(step);
    CompletableFuture<Reply> recording =
        working.thenCompose(
            done -> sender.send(PartitionId.CATALOGUE, new RecordPlacement(step.after())));
    running.put(
        step.before().partition(), new Running(step, working, recording, clock.monotonicNanos()));
    var _ = recording.whenComplete((_, _) -> ended.run());
  }

  private CompletableFuture<Void> work(PlacementStep step) {
    Placement before = step.before();
    PartitionId partition = before.partition();
    ReplicaMove move = before.move();
    return switch (step.work()) {
      case RECORD -> CompletableFuture.completedFuture(null);
      case CREATE -> work.create(partition, before.replicas());
      case ADD -> work.add(partition, named(move, true), step.after().replicas());
      case REMOVE -> work.remove(partition, named(move, false), step.after().replicas());
      case CLEAN -> work.clean(partition, named(move, false));
    };
  }

  private static PeerId named(@Nullable ReplicaMove move, boolean adding) {
    ReplicaMove known = Objects.requireNonNull(move);
    return Objects.requireNonNull(adding ? known.adding() : known.removing());
  }

  private void harvest() {
    long now = clock.monotonicNanos();
    for (Iterator<Running> all = running.values().iterator(); all.hasNext(); ) {
      Running each = all.next();
      long millis = TimeUnit.NANOSECONDS.toMillis(now - each.begunNanos());
      if (each.recording().isDone()) {
        all.remove();
        ended(each, millis, now);
      } else if (millis >= ClusterLimits.STEP_MILLIS) {
        LOG.info("step asked for again {} millis={}", fields(each.step()), millis);
        each.giveUp();
        all.remove();
      }
    }
  }

  private void ended(Running step, long millis, long now) {
    PartitionId partition = step.step().before().partition();
    String failure = failure(step.recording());
    if (failure == null) {
      pauses.remove(partition);
      LOG.info("step ended {} millis={}", fields(step.step()), millis);
      return;
    }
    Pause last = pauses.get(partition);
    int failures = last == null ? 1 : last.failures() + 1;
    long pause = BACKOFF.millis(failures, partition.number());
    pauses.put(partition, new Pause(failures, now + TimeUnit.MILLISECONDS.toNanos(pause)));
    LOG.warn(
        "step failed {} millis={} pause={} reason={}", fields(step.step()), millis, pause, failure);
  }

  /** Null when the step is done and recorded. */
  private static @Nullable String failure(CompletableFuture<Reply> recording) {
    if (recording.isCompletedExceptionally()) {
      return String.valueOf(RaftFailure.causeOf(recording.exceptionNow()).getMessage());
    }
    return switch (recording.join()) {
      case Reply.Done _ -> null;
      case Reply.Outdated _ -> "another placement was recorded in the meantime";
      case Reply.Rejected refused -> refused.detail();
      case Reply other -> "unexpected answer " + other;
    };
  }

  /** What people search for, in one order. */
  private static String fields(PlacementStep step) {
    Placement after = step.after();
    ReplicaMove move = step.before().move() == null ? after.move() : step.before().move();
    return "partition=%d work=%s version=%d replicas=%s adding=%s removing=%s"
        .formatted(
            after.partition().number(),
            step.work(),
            after.version(),
            String.join(",", after.replicas().stream().map(PeerId::text).toList()),
            move == null || move.adding() == null ? "-" : move.adding().text(),
            move == null || move.removing() == null ? "-" : move.removing().text());
  }
}
