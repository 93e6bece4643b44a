package io.tern.node.partition;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.tern.node.config.WallClock;
import io.tern.node.peers.Burst;
import io.tern.node.raft.EncodedEntry;
import io.tern.node.raft.RaftFailure;
import io.tern.state.AppliedEntry;
import io.tern.state.Command;
import io.tern.state.EntryTime;
import io.tern.state.Reply;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.limits.Limits;
import io.tern.state.limits.WaitingRoom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Many callers, one entry, one timestamp: gathers the commands of a led partition while earlier
 * entries are in flight. One for each {@link LeaderTerm}; callers are event loops, peer calls and
 * the apply thread, and none of them ever waits here.
 *
 * <p>The futures end on the apply thread, or under a lock of Ratis when the term ends: whoever has
 * more than a few steps to do then goes to a thread of its own.
 */
public final class CommandBatcher implements AutoCloseable {

  /** Puts an entry into the partition's log; {@code Replication.submit} does. */
  @FunctionalInterface
  public interface EntryLog {
    CompletableFuture<AppliedEntry> submit(EncodedEntry entry);
  }

  /**
   * Sees each entry after it was applied: a small one on the apply thread, any other on the thread
   * that forms entries. Must be quick.
   */
  @FunctionalInterface
  public interface Witness {
    void applied(List<Command> commands, AppliedEntry entry);
  }

  private record Applied(List<Command> commands, AppliedEntry entry) {}

  private final EntryLog log;
  private final EntryClock clock;
  private final int entriesInFlight;
  private final Consumer<PendingEntry> riders;
  private final Witness witness;
  private final Consumer<Throwable> fatal;

  private final DeferredCommands deferred;

  /** Not yet shown to the witness; as few as are in flight, for each new entry has one shown. */
  private final ConcurrentLinkedQueue<Applied> unseen = new ConcurrentLinkedQueue<>();

  private final ConcurrentLinkedQueue<WaitingCommands> waiting = new ConcurrentLinkedQueue<>();
  private final ExpectedCallers expected = new ExpectedCallers();
  private final AtomicInteger waitingCallers = new AtomicInteger();
  private final AtomicInteger waitingCommands = new AtomicInteger();
  private final AtomicLong waitingBytes = new AtomicLong();
  private final AtomicInteger inFlight = new AtomicInteger();
  private final Thread thread;
  private volatile boolean asleep;
  private volatile boolean closed;

  /** While there is one, no entry is formed; done when none is on its way either. */
  private volatile @Nullable CompletableFuture<Void> quiet;

  /**
   * Begins to take commands.
   *
   * @param name of the thread that forms the entries
   * @param lastQueueMillis queue time of the last entry in the log
   * @param entriesInFlight entries that may be on their way at once; more give throughput, fewer
   *     give larger entries and less work for each command
   * @param riders may add to each entry before it goes; must not block
   * @param fatal told when a rider, the witness or the log throws; no entry is formed after that
   */
  public CommandBatcher(
      String name,
      EntryLog log,
      WallClock clock,
      long lastQueueMillis,
      int entriesInFlight,
      Consumer<PendingEntry> riders,
      Witness witness,
      Consumer<Throwable> fatal) {
    this.log = log;
    this.clock = new EntryClock(clock, lastQueueMillis);
    this.entriesInFlight = entriesInFlight;
    this.riders = riders;
    this.witness = witness;
    this.fatal = fatal;
    this.deferred = new DeferredCommands(this.clock.nanos());
    this.thread = Thread.ofPlatform().daemon().name(name).start(this::run);
  }

  /** Puts one command into the log. Ends with its reply or with a {@link RaftFailure}. */
  public CompletableFuture<Reply> submit(Command command) {
    WaitingCommands.One one = new WaitingCommands.One(command);
    enqueue(one);
    return one.reply();
  }

  /**
   * The same for a command that can wait so long: it rides in the next entry, and asks for one of
   * its own only when there was none in that time.
   */
  public CompletableFuture<Reply> submitWithin(Command command, long millis) {
    if (millis == 0) {
      return submit(command);
    }
    WaitingCommands.One one = new WaitingCommands.One(command);
    deferred.add(one, clock.nanos() + TimeUnit.MILLISECONDS.toNanos(millis));
    wake();
    return replyUnlessClosed(one);
  }

  /** The same for a client's command that is not urgent. It waits only under steady traffic. */
  public CompletableFuture<Reply> submitWithNext(Command command) {
    WaitingCommands.One one = new WaitingCommands.One(command);
    if (!deferred.offer(one, clock.nanos())) {
      enqueue(one);
    }
    return replyUnlessClosed(one);
  }

  /** Whether recent entries were on average less than this far apart. */
  public boolean expectsEntryWithin(long millis) {
    return deferred.meanGapNanos() < TimeUnit.MILLISECONDS.toNanos(millis);
  }

  private CompletableFuture<Reply> replyUnlessClosed(WaitingCommands.One one) {
    if (closed) {
      refuseWaiting();
    }
    return one.reply();
  }

  /**
   * Puts several commands into the log, in one entry and in this order.
   *
   * @throws IllegalArgumentException when they are more than an entry holds
   */
  public CompletableFuture<List<Reply>> submitAll(List<Command> commands) {
    if (commands.isEmpty()) {
      return CompletableFuture.completedFuture(List.of());
    }
    WaitingCommands.Several several = new WaitingCommands.Several(commands);
    enqueue(several);
    return several.replies();
  }

  /** Queue time as the next entry would be stamped. */
  public long queueMillis() {
    return clock.queueMillis();
  }

  /** The times that the next entry would be stamped with. */
  public EntryTime now() {
    return clock.now();
  }

  /** Commands that wait for their entry. */
  public int waitingCommands() {
    return waitingCommands.get();
  }

  /**
   * Forms no more entries; commands wait. The future ends when no entry is on its way: whoever
   * leads next then has all that callers were told, and what waits is certainly not in the log.
   */
  CompletableFuture<Void> hold() {
    CompletableFuture<Void> held = new CompletableFuture<>();
    quiet = held;
    LockSupport.unpark(thread);
    if (closed) {
      held.complete(null);
    }
    return held;
  }

  /** Goes on after {@link #hold}. */
  void release() {
    quiet = null;
    LockSupport.unpark(thread);
  }

  private void enqueue(WaitingCommands commands) {
    if (commands.count() > Limits.ENTRY_COMMANDS
        || PendingEntry.HEAD_BYTES + commands.entryBytes() > Limits.ENTRY_BYTES) {
      throw new IllegalArgumentException(
          commands.count()
              + " commands of "
              + commands.entryBytes()
              + " bytes do not fit into one log entry");
    }
    waitingCallers.incrementAndGet();
    int count = waitingCommands.addAndGet(commands.count());
    long bytes = waitingBytes.addAndGet(commands.entryBytes());
    if (WaitingRoom.refuses(commands.entryBytes(), count, bytes)) {
      forget(commands);
      commands.failed(RaftFailure.unavailable("Too many commands are waiting for this partition"));
      return;
    }
    waiting.add(commands);
    if (closed) {
      refuseWaiting();
    } else if (mayPropose()) {
      wake();
    }
  }

  private void forget(WaitingCommands commands) {
    waitingCallers.decrementAndGet();
    waitingCommands.addAndGet(-commands.count());
    waitingBytes.addAndGet(-commands.entryBytes());
  }

  private void wake() {
    if (asleep) {
      LockSupport.unpark(thread);
    }
  }

  private void run() {
    try {
      while (!closed) {
        deferred.takeIfDue(clock.nanos()).forEach(this::enqueue);
        if (mayPropose()) {
          propose();
          showNext();
        } else if (!showNext() && !tellQuiet()) {
          sleep();
        }
      }
    } catch (RuntimeException | Error failure) {
      fail(failure);
    }
    tellQuiet();
  }

  /** A leader that forms no entries would keep its partition from all other nodes. */
  private void fail(Throwable failure) {
    close();
    fatal.accept(failure);
  }

  /** Until there is work, expected callers are late, or deferred commands are due. */
  private void sleep() {
    asleep = true;
    long nowNanos = clock.nanos();
    long forCallers = expected.waitNanos(1, nowNanos);
    long nanos =
        Math.min(deferred.sleepNanos(nowNanos), forCallers > 0 ? forCallers : Long.MAX_VALUE);
    if (!mayPropose() && unseen.isEmpty() && !isNewlyQuiet() && !closed) {
      if (nanos < Long.MAX_VALUE) {
        LockSupport.parkNanos(this, nanos);
      } else {
        LockSupport.park(this);
      }
    }
    asleep = false;
  }

  @CanIgnoreReturnValue
  private boolean showNext() {
    Applied next = unseen.poll();
    if (next != null) {
      witness.applied(next.commands(), next.entry());
    }
    return next != null;
  }

  private boolean isNewlyQuiet() {
    CompletableFuture<Void> held = quiet;
    return held != null && !held.isDone() && (closed || inFlight.get() == 0);
  }

  private boolean tellQuiet() {
    CompletableFuture<Void> held = quiet;
    return held != null && isNewlyQuiet() && held.complete(null);
  }

  /**
   * An idle log takes what waits as soon as the {@link ExpectedCallers} are there. While entries
   * are on their way a further one goes only when it is worth its cost: an entry costs the same for
   * one command as for many. An idle log takes as much without the others too, unless these are the
   * last few, who would only lose a whole round.
   */
  private boolean mayPropose() {
    int underWay = inFlight.get();
    if (quiet != null) {
      return false;
    }
    if (underWay == 0) {
      int callers = waitingCallers.get();
      if (expected.waitNanos(callers, clock.nanos()) == 0) {
        return !waiting.isEmpty();
      }
      if (expected.areNearlyAll(callers) && waitingCommands.get() < 2 * Limits.PIPELINED_COMMANDS) {
        return waitingBytes.get() >= Limits.PIPELINED_BYTES;
      }
    }
    return underWay < entriesInFlight
        && (waitingCommands.get() >= Limits.PIPELINED_COMMANDS
            || waitingBytes.get() >= Limits.PIPELINED_BYTES);
  }

  private void propose() {
    PendingEntry entry = gather();
    if (entry.callers().isEmpty()) {
      return;
    }
    int callers = entry.callers().size();
    long beganNanos = clock.nanos();
    expected.entryFormed(callers, beganNanos);
    deferred.join(entry, beganNanos);
    riders.accept(entry);
    inFlight.incrementAndGet();
    var _ =
        log.submit(entry.stamped(clock.now()))
            .whenComplete((applied, failure) -> {
              if (applied != null) {
                show(entry.commands(), applied);
                expectBack(callers, beganNanos);
              }
              inFlight.decrementAndGet();
              if (hasWork()) {
                wake();
              }
              Burst.of(() -> entry.answer(applied, failure));
            });
  }

  private void show(List<Command> commands, AppliedEntry applied) {
    if (commands.size() + applied.changes().size() <= ClusterLimits.SMALL_ENTRY_PARTS) {
      try {
        witness.applied(commands, applied);
      } catch (RuntimeException | Error failure) {
        fail(failure);
      }
    } else {
      unseen.add(new Applied(commands, applied));
    }
  }

  /** After an entry. Where several callers are expected, the thread must watch their time. */
  private boolean hasWork() {
    return !waiting.isEmpty() || !unseen.isEmpty() || quiet != null || expected.areSeveral();
  }

  private PendingEntry gather() {
    PendingEntry entry = new PendingEntry();
    for (WaitingCommands next = waiting.peek();
        next != null && entry.fits(next);
        next = waiting.peek()) {
      WaitingCommands taken = waiting.poll();
      if (taken == null) {
        break;
      }
      forget(taken);
      entry.take(taken);
    }
    return entry;
  }

  private void expectBack(int callers, long beganNanos) {
    if (inFlight.get() == 1) {
      long nowNanos = clock.nanos();
      expected.entryEnded(callers, waitingCallers.get(), nowNanos - beganNanos, nowNanos);
    }
  }

  /** Ends the waiting commands, none of which is in the log; those in flight end by themselves. */
  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
    refuseWaiting();
  }

  private void refuseWaiting() {
    deferred.takeAll().forEach(left -> left.failed(RaftFailure.notLeader(null)));
    for (WaitingCommands left = waiting.poll(); left != null; left = waiting.poll()) {
      forget(left);
      left.failed(RaftFailure.notLeader(null));
    }
  }
}
