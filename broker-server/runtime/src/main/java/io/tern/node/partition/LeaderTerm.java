package io.tern.node.partition;

import io.tern.disk.MessageReader;
import io.tern.node.raft.RaftFailure;
import io.tern.state.AppliedEntry;
import io.tern.state.Command;
import io.tern.state.PartitionId;
import io.tern.state.ReplicatedMachine;
import io.tern.state.Reply;
import io.tern.state.index.IndexFailure;
import io.tern.state.limits.Limits;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Everything that exists only while this node leads one partition: admission control, the batcher,
 * the relay, the tick, and the leader tasks that components add. Closed when the term ends.
 */
public final class LeaderTerm implements TimedWork {
  private static final long TICK_MILLIS = 1_000;

  /** Something that only the apply thread may look at. */
  private record Inspection<T>(
      Function<ReplicatedMachine, T> question, CompletableFuture<T> answer) {
    void answer(ReplicatedMachine machine) {
      try {
        answer.complete(question.apply(machine));
      } catch (IndexFailure fatal) {
        throw fatal;
      } catch (RuntimeException fault) {
        // A question changes nothing, so its fault must not end the replica.
        answer.completeExceptionally(fault);
      }
    }
  }

  private final PartitionId partition;
  private final Supplier<MessageReader> rows;
  private final LeaderPorts ports;
  private final List<LeaderTask> leaderTasks = new CopyOnWriteArrayList<>();
  private final AdmissionControl admission;
  private final CommandBatcher batcher;
  private final OutboxRelay relay;
  private final ConcurrentLinkedQueue<Inspection<?>> inspections = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean awaitsEntry = new AtomicBoolean();
  private final ScheduledFuture<?> housekeeping;
  private volatile boolean hasOverdueWork;
  private volatile long nextWakeUpMillis = Long.MAX_VALUE;
  private volatile @Nullable CompletableFuture<Reply> tick;

  /**
   * @param lastQueueMillis queue time of the last entry in the log
   */
  public LeaderTerm(
      PartitionId partition,
      long lastQueueMillis,
      CommandBatcher.EntryLog log,
      Supplier<MessageReader> rows,
      LeaderPorts ports) {
    this.partition = partition;
    this.rows = rows;
    this.ports = ports;
    this.admission = new AdmissionControl(ports.memory(), leaderTasks);
    this.batcher =
        new CommandBatcher(
            "batcher-" + partition.number(),
            log,
            ports.clock(),
            lastQueueMillis,
            Limits.ENTRIES_IN_FLIGHT,
            entry -> leaderTasks.forEach(leaderTask -> leaderTask.ride(entry)),
            (commands, entry) ->
                leaderTasks.forEach(leaderTask -> leaderTask.count(commands, entry)),
            ports.fatal());
    this.relay = new OutboxRelay(partition, batcher::submitWithin, ports);
    this.housekeeping =
        ports
            .timer()
            .scheduleWithFixedDelay(
                this::keepHouse, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  public PartitionId partition() {
    return partition;
  }

  public LeaderPorts ports() {
    return ports;
  }

  public AdmissionControl admission() {
    return admission;
  }

  /**
   * The way into the log for leader tasks: it passes neither admission control nor other leader
   * tasks.
   */
  public CommandBatcher batcher() {
    return batcher;
  }

  public OutboxRelay relay() {
    return relay;
  }

  /**
   * The replica's rows, asked anew for each read. Reading blocks: it is for the pool for disk
   * reads.
   */
  public MessageReader rows() {
    return rows.get();
  }

  /** Adds a leader task before the term begins. */
  public void add(LeaderTask leaderTask) {
    leaderTasks.add(leaderTask);
  }

  /** The leader task of that kind, which a component must have added. */
  public <D extends LeaderTask> D leaderTask(Class<D> kind) {
    for (LeaderTask leaderTask : leaderTasks) {
      if (kind.isInstance(leaderTask)) {
        return kind.cast(leaderTask);
      }
    }
    throw new IllegalStateException("partition " + partition.number() + " has no " + kind);
  }

  /** Called once by the apply thread: the leader tasks start from where the state stands. */
  public void begin(ReplicatedMachine machine) {
    for (PartitionId destination : machine.waitingDestinations()) {
      // All: the outbox has its own limit, which its last command may have passed by a little.
      relay.begin(destination, machine.waiting(destination, 0, Integer.MAX_VALUE));
    }
    long dueMillis = machine.nextWakeUpMillis();
    // A first tick tells every node how far an outage has postponed what the catalogue waits for.
    nextWakeUpMillis = partition.isCatalogue() && dueMillis != Long.MAX_VALUE ? 0 : dueMillis;
    leaderTasks.forEach(leaderTask -> leaderTask.begin(machine));
  }

  /** Puts one command into the log. */
  public CompletableFuture<Reply> submit(Command command) {
    return submit(command, null);
  }

  /** The same for one that may use a share of the reserve. */
  public CompletableFuture<Reply> submit(Command command, @Nullable Reserve share) {
    CompletableFuture<List<Reply>> diverted = divert(List.of(command), share);
    return diverted == null ? batcher.submit(command) : diverted.thenApply(List::getFirst);
  }

  /** Puts the commands into the log, in order; each has its reply. */
  public CompletableFuture<List<Reply>> execute(List<Command> commands) {
    CompletableFuture<List<Reply>> diverted = divert(commands, null);
    return diverted == null ? batcher.submitAll(commands) : diverted;
  }

  /**
   * The replies of commands that are refused, or that a leader task takes over; null for all
   * others.
   */
  private @Nullable CompletableFuture<List<Reply>> divert(
      List<Command> commands, @Nullable Reserve share) {
    List<Reply> refusal = admission.refusal(commands);
    if (refusal != null && (share == null || !admission.spend(share, commands.getFirst()))) {
      return refuse(commands, refusal);
    }
    for (LeaderTask leaderTask : leaderTasks) {
      CompletableFuture<List<Reply>> prepared =
          share == null ? leaderTask.prepare(commands) : leaderTask.prepareReserved(commands);
      if (prepared != null) {
        return prepared;
      }
    }
    return null;
  }

  /** The replies to commands that were not admitted. */
  public CompletableFuture<List<Reply>> refuse(List<Command> commands, List<Reply> refusal) {
    return leaderTasks.stream()
        .filter(_ -> AdmissionControl.isThrottle(refusal.getFirst()))
        .map(leaderTask -> leaderTask.answerThrottled(commands, refusal.getFirst()))
        .filter(Objects::nonNull)
        .findFirst()
        .orElseGet(() -> CompletableFuture.completedFuture(refusal));
  }

  /**
   * Has the apply thread ask the machine after the next entry, and sees to it that there is one.
   */
  public <T> CompletableFuture<T> inspect(Function<ReplicatedMachine, T> question) {
    Inspection<T> inspection = new Inspection<>(question, new CompletableFuture<>());
    inspections.add(inspection);
    // Questions share one tick, because each tick may do a whole step of expiry.
    if (!awaitsEntry.getAndSet(true)) {
      var _ =
          batcher
              .submit(new Command.Tick())
              .whenComplete((_, failure) -> {
                awaitsEntry.set(false);
                if (failure != null) {
                  failInspections(failure);
                }
              });
    }
    return inspection.answer();
  }

  /** Called by the apply thread after each entry, before the callers are answered. */
  public void entryApplied(AppliedEntry applied, ReplicatedMachine machine) {
    for (LeaderTask leaderTask : leaderTasks) {
      leaderTask.applied(applied, machine);
    }
    // After the leader tasks: they know of a crossing before they are asked for its payload.
    relay.applied(applied.changes());
    boolean hadOverdueWork = hasOverdueWork;
    hasOverdueWork = machine.hasOverdueWork();
    nextWakeUpMillis = machine.nextWakeUpMillis();
    if (hasOverdueWork && !hadOverdueWork) {
      // Receives may be waiting for it.
      keepHouse();
    }
    awaitsEntry.set(false);
    for (Inspection<?> next = inspections.poll(); next != null; next = inspections.poll()) {
      next.answer(machine);
    }
  }

  /**
   * Puts nothing more into the log, so that another node can take over with no entry in doubt. Ends
   * when nothing is on its way; commands wait for {@link #goOn} or for the end of the term.
   */
  public CompletableFuture<Void> hold() {
    return batcher.hold();
  }

  /** Nobody took over. */
  public void goOn() {
    batcher.release();
  }

  @Override
  public void clockAdvanced() {
    leaderTasks.forEach(LeaderTask::clockAdvanced);
  }

  /** A tick that is due is proposed at once, so that nobody waits for the next round. */
  @Override
  public long dueInMillis() {
    keepHouse();
    long dueMillis = leaderTasks.stream().mapToLong(LeaderTask::dueInMillis).min().orElse(NEVER);
    return relay.waiting() > 0 || nextWakeUpMillis <= batcher.queueMillis() ? 0 : dueMillis;
  }

  /** Callers still waiting learn that the leader is elsewhere. */
  public void close() {
    housekeeping.cancel(false);
    leaderTasks.reversed().forEach(LeaderTask::close);
    relay.close();
    batcher.close();
    failInspections(RaftFailure.notLeader(null));
  }

  private void failInspections(Throwable failure) {
    for (Inspection<?> left = inspections.poll(); left != null; left = inspections.poll()) {
      left.answer().completeExceptionally(failure);
    }
  }

  private void keepHouse() {
    CompletableFuture<Reply> last = tick;
    if (nextWakeUpMillis <= batcher.queueMillis() && (last == null || last.isDone())) {
      CompletableFuture<Reply> next = batcher.submit(new Command.Tick());
      tick = next;
      var _ =
          next.thenAccept(reply -> {
            if (reply instanceof Reply.Done && hasOverdueWork) {
              ports.timer().execute(this::keepHouse);
            }
          });
    }
  }
}
