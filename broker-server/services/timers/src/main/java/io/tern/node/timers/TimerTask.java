package io.tern.node.timers;

import io.tern.disk.ServiceRows;
import io.tern.disk.StoreClosed;
import io.tern.node.api.Replies;
import io.tern.node.catalogue.RestorePause;
import io.tern.node.partition.LeaderTask;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.partition.Reserve;
import io.tern.node.raft.RaftFailure;
import io.tern.node.timerstore.TimerKeys;
import io.tern.node.timerstore.TimerLimits;
import io.tern.node.timerstore.TimerMachine;
import io.tern.proto.timers.RowWrite;
import io.tern.proto.timers.TimerChange;
import io.tern.proto.timers.Usage;
import io.tern.protocols.TernException;
import io.tern.state.AppliedEntry;
import io.tern.state.Bytes;
import io.tern.state.ReplicatedMachine;
import io.tern.state.Reply;
import io.tern.state.limits.Limits;
import io.tern.support.Backoff;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Makes all commits of one partition's timer store during a term, one at a time. The machine
 * refuses a commit that was computed from earlier rows, so a timer is either still due or has
 * fired. The thread starts with the first work.
 */
final class TimerTask implements LeaderTask {

  private static final Backoff BACKOFF = new Backoff(10, 1_000);
  private static final long LONGEST_SLEEP_MILLIS = 1_000;

  private record Call<T>(
      Function<TimerBatch, T> edit, @Nullable Reserve share, CompletableFuture<T> answer) {
    /** Returns what answers the caller after the commit. */
    Runnable run(TimerBatch batch) {
      T result = edit.apply(batch);
      return () -> answer.complete(result);
    }
  }

  private final Timers timers;
  private final LeaderTerm term;
  private final Lanes lanes;
  private final DueTimers due;
  private final ClockRepair clock;
  private final TimerUpkeep upkeep;
  private final FailureRow failureRow;
  private final TimerMachine counters;
  final RouteCounts routes;
  final RecentFailures recentFailures;
  private final BlockingQueue<Call<?>> calls = new LinkedBlockingQueue<>(TimerLimits.WAITING_CALLS);
  private final Semaphore signal = new Semaphore(0);
  private final AtomicBoolean isStarted = new AtomicBoolean();

  private volatile boolean isWorking;
  private volatile boolean closed;

  TimerTask(Timers timers, LeaderTerm term) {
    this.timers = timers;
    this.term = term;
    this.counters = new TimerMachine(term.partition());
    this.lanes = new Lanes(timers, term, this);
    this.due = new DueTimers(timers, this, lanes);
    this.clock = new ClockRepair(timers, term, this);
    this.upkeep = new TimerUpkeep(timers, term.partition(), this);
    this.failureRow = new FailureRow(timers, this);
    this.routes = new RouteCounts(timers, this);
    this.recentFailures = new RecentFailures(timers);
  }

  @Override
  public void begin(ReplicatedMachine machine) {
    TimerMachine.STORAGE.machineIn(machine).image().forEach(this::follow);
    Usage total = read(TimerMachine::total);
    if (total.getTimers() + total.getRecords() + total.getPending() > 0) {
      due.add(TimerKeys.due(0));
      wake();
    } else if (total.getDeadLetters() + total.getDiscarded() > 0) {
      // It may have saved failures.
      wake();
    }
  }

  @Override
  public void applied(AppliedEntry entry, ReplicatedMachine machine) {
    for (TimerChange change : TimerMachine.STORAGE.changes(entry)) {
      follow(change);
      // Only the leader's commits have a revision, and they count only calls as delivered.
      change
          .getUsageList()
          .forEach(
              added -> timers.meters().count(added, /* isOfQueue= */ change.getRevision() == 0));
    }
  }

  private void follow(TimerChange change) {
    synchronized (counters) {
      counters.evolve(change);
    }
    for (RowWrite write : change.getWritesList()) {
      Bytes key = Bytes.of(write.getKey().toByteArray());
      if (write.hasValue() && TimerKeys.isDue(key)) {
        due.add(key);
      } else if (write.hasValue() && TimerKeys.isPending(key)) {
        lanes.add(key);
      }
    }
    if (change.getWritesCount() > 0) {
      wake();
    }
  }

  /** Reads the machine's counters on any thread. They are never ahead of the rows. */
  <T> T read(Function<TimerMachine, T> question) {
    synchronized (counters) {
      return question.apply(counters);
    }
  }

  ServiceRows rows() {
    return TimerMachine.STORAGE.rows(term.rows());
  }

  /** See {@link Timers#edit}. */
  <T> CompletableFuture<T> submit(Function<TimerBatch, T> edit) {
    return submit(edit, null);
  }

  <T> CompletableFuture<T> submit(Function<TimerBatch, T> edit, @Nullable Reserve share) {
    Call<T> call = new Call<>(edit, share, new CompletableFuture<>());
    if (!calls.offer(call)) {
      return CompletableFuture.failedFuture(
          RaftFailure.unavailable("Too many calls wait for the timer store"));
    }
    wake();
    if (closed) {
      close();
    }
    return call.answer();
  }

  /** Looks for definitions that have changed. */
  void checkOwners() {
    if (upkeep.check()) {
      wake();
    }
  }

  void wake() {
    if (!isStarted.getAndSet(true)) {
      Thread.ofPlatform()
          .daemon()
          .name("timers-" + term.partition().number())
          .uncaughtExceptionHandler((_, fault) -> term.ports().fatal().accept(fault))
          .start(this::run);
    }
    signal.release();
  }

  private void run() {
    int failures = 0;
    try {
      while (!closed) {
        signal.drainPermits();
        isWorking = true;
        failures = timers.isReady() && runRound() ? 0 : failures + 1;
        isWorking = false;
        long sleepMillis =
            failures > 0 ? BACKOFF.millis(failures) : Math.min(waitMillis(), LONGEST_SLEEP_MILLIS);
        var _ = signal.tryAcquire(sleepMillis, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException _) {
      close();
    }
  }

  /** A full disk refuses one step, and must not keep the others from freeing space. */
  private boolean runRound() {
    boolean succeeded = true;
    for (Runnable step :
        List.<Runnable>of(
            failureRow::step,
            this::serveCalls,
            clock::step,
            lanes::startDue,
            due::fire,
            upkeep::step,
            routes::step)) {
      try {
        step.run();
      } catch (RuntimeException failure) {
        succeeded = false;
        logFailure(failure);
      }
    }
    return succeeded;
  }

  static void logFailure(RuntimeException failure) {
    Timers.logFailure("a step of the timer store", failure);
  }

  private void serveCalls() {
    if (!calls.isEmpty()) {
      serve(calls);
    }
  }

  private void serve(Queue<Call<?>> waiting) {
    Call<?> first = waiting.element();
    List<Call<?>> taken = new ArrayList<>();
    try {
      TimerBatch batch = newBatch();
      List<Runnable> answers = new ArrayList<>();
      while (!batch.isFull() && taken.size() < TimerLimits.COMMIT_ROWS) {
        Call<?> call = waiting.peek();
        if (call == null || call.share() != first.share() || !waiting.remove(call)) {
          break;
        }
        taken.add(call);
        answers.add(call.run(batch));
      }
      // An answer such as "not found" needs the commit too, which proves that the rows were
      // current.
      commit(batch, first.share());
      answers.forEach(Runnable::run);
    } catch (RuntimeException failure) {
      Throwable cause =
          failure instanceof StoreClosed
              ? RaftFailure.notLeader(null)
              : RaftFailure.causeOf(failure);
      if (cause instanceof TernException && taken.size() > 1) {
        // A full partition refuses a shared commit, but takes those of its calls that free space.
        taken.forEach(call -> serve(new ArrayDeque<>(List.of(call))));
      } else {
        taken.forEach(call -> call.answer().completeExceptionally(cause));
      }
    }
  }

  /** Whether timers wait. The machine's own pause counts only after a restore by an old release. */
  boolean isPaused() {
    return timers.isPaused()
        || (read(TimerMachine::isPaused)
            && timers.node().mirror().resource(RestorePause.RESTORED).isEmpty());
  }

  /** Ends the machine's own pause, and takes the present time as correct. */
  void resume(TimerBatch batch) {
    batch.resume();
    clock.begin();
  }

  TimerBatch newBatch() {
    return new TimerBatch(
        rows(),
        timers.targets(),
        read(TimerMachine::revision),
        read(TimerMachine::total),
        timers.nowMillis());
  }

  /** Throws unless the batch has been applied. */
  void commit(TimerBatch batch) {
    commit(batch, null);
  }

  private void commit(TimerBatch batch, @Nullable Reserve share) {
    if (batch.setsDueTimes()) {
      clock.record(batch);
    }
    Reply reply =
        term.submit(TimerMachine.STORAGE.command(batch.toCommand()), share)
            .copy()
            .orTimeout(Limits.CALL_MILLIS, TimeUnit.MILLISECONDS)
            .join();
    if (!TimerMachine.STORAGE.reply(reply, Replies::unexpected).getApplied()) {
      // Nothing has happened, so the router repeats the calls.
      throw RaftFailure.notLeader(null);
    }
    batch.reports().forEach(report -> report.accept(recentFailures));
    routes.committed(batch);
    batch.triggered().forEach(owner -> timers.counts().add(owner, TargetCounts.Count.TRIGGERED, 1));
  }

  /** How long the earliest timer is overdue, or how far the clock has gone back. */
  long lateMillis() {
    return Math.max(due.lateMillis(), clock.behindMillis());
  }

  private long waitMillis() {
    return !calls.isEmpty() || upkeep.isDue() || clock.isDue() || routes.isDue()
        ? 0
        : Math.min(due.waitMillis(), lanes.waitMillis());
  }

  @Override
  public void clockAdvanced() {
    signal.release();
  }

  @Override
  public long dueInMillis() {
    checkOwners();
    boolean wasBusy = isWorking || lanes.isBusy();
    long waitMillis = waitMillis();
    return wasBusy || isWorking || lanes.isBusy() ? 0 : waitMillis;
  }

  boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    closed = true;
    signal.release();
    for (Call<?> left = calls.poll(); left != null; left = calls.poll()) {
      left.answer().completeExceptionally(RaftFailure.notLeader(null));
    }
  }
}
