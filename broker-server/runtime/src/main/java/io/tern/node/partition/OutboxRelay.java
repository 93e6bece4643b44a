package io.tern.node.partition;

import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.limits.ClusterLimits;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries the outbox of one partition, a lane for each destination, one call at a time and in
 * order. Calls may be lost or repeated: the destination's inbox takes each number once. Lives for a
 * term.
 *
 * <p>What comes during a call shares the next one, which begins at once. The lane does not wait for
 * the outbox to be settled: that rides in a later entry.
 *
 * <p>While a backup holds it, it begins nothing between partitions: it carries nothing more, and
 * forgets nothing that arrived.
 */
public final class OutboxRelay {
  private static final Logger LOG = LoggerFactory.getLogger(OutboxRelay.class);

  /** The partition's own log; see {@link CommandBatcher#submitWithin}. */
  @FunctionalInterface
  public interface PatientLog {
    CompletableFuture<Reply> submitWithin(Command command, long millis);
  }

  private final PartitionId source;
  private final PatientLog log;
  private final OutboxLoader loader = new OutboxLoader();
  private final Executor diskReads;
  private final CommandSender sender;
  private final Scheduler alarm;
  private final Map<PartitionId, OutboxLane> lanes = new HashMap<>();
  private boolean closed;
  private int holds;
  private volatile long settleMillis = ClusterLimits.SETTLE_MILLIS;

  public OutboxRelay(PartitionId source, PatientLog log, LeaderPorts ports) {
    this.log = log;
    this.source = source;
    this.diskReads = ports.diskReads();
    this.sender = ports.sender();
    this.alarm = ports;
  }

  /** Adds a kind of payload before the term begins. */
  public void add(OutboxPayload payload) {
    loader.add(payload);
  }

  /** For a component whose callers wait until the outbox is settled. */
  public void settleAtOnce() {
    settleMillis = 0;
  }

  /** Starts with what waited for a destination when the term began. */
  public void begin(PartitionId destination, List<OutboxEntry> waiting) {
    synchronized (this) {
      OutboxLane lane = lane(destination);
      waiting.forEach(lane::append);
    }
    carryNext(destination);
  }

  /** Hears the changes of an entry; all that it appended for a destination leaves in one call. */
  public void applied(List<Change> changes) {
    Set<PartitionId> destinations = new LinkedHashSet<>();
    for (Change change : changes) {
      if (change instanceof Change.OutboxAppended appended) {
        append(appended.destination(), appended.number(), appended.crossing());
        destinations.add(appended.destination());
      } else if (change instanceof Change.MessageParked parked) {
        append(parked.destination(), parked.outboxNumber(), parked.crossing());
        destinations.add(parked.destination());
      } else if (change instanceof Change.OutboxSettled settled) {
        synchronized (this) {
          lane(settled.destination()).forget(settled.upTo());
        }
      }
    }
    for (PartitionId destination : destinations) {
      carryNext(destination);
    }
  }

  private synchronized void append(PartitionId destination, long number, Crossing crossing) {
    lane(destination).append(new OutboxEntry(number, crossing));
  }

  /** How many crossings wait for that destination. */
  public synchronized int waiting(PartitionId destination) {
    OutboxLane lane = lanes.get(destination);
    return lane == null ? 0 : lane.waiting();
  }

  /** How many crossings wait for all destinations together. */
  public synchronized int waiting() {
    return lanes.values().stream().mapToInt(OutboxLane::waiting).sum();
  }

  /** From now on nothing new crosses to other partitions, until each hold is released. */
  public synchronized void hold() {
    holds++;
  }

  public void release() {
    List<PartitionId> destinations;
    synchronized (this) {
      holds--;
      destinations = holds == 0 ? List.copyOf(lanes.keySet()) : List.of();
    }
    destinations.forEach(this::carryNext);
  }

  /** What crosses within the partition is in one checkpoint with it, before and after. */
  private boolean isHeld(PartitionId destination) {
    return holds > 0 && !destination.equals(source);
  }

  public synchronized void close() {
    closed = true;
    lanes.clear();
  }

  private OutboxLane lane(PartitionId destination) {
    return lanes.computeIfAbsent(destination, d -> new OutboxLane());
  }

  /** Begins the next call of a lane unless one is under way. */
  private void carryNext(PartitionId destination) {
    List<OutboxEntry> load;
    synchronized (this) {
      load = closed || isHeld(destination) ? List.of() : lane(destination).takeLoad();
    }
    if (load.isEmpty()) {
      return;
    }
    List<OutboxEntry> recalled = loader.recall(destination, load);
    if (!recalled.isEmpty()) {
      carry(destination, load, () -> recalled);
      return;
    }
    try {
      diskReads.execute(() -> carry(destination, load, () -> loader.read(destination, load)));
    } catch (RejectedExecutionException stopping) {
      LOG.debug("transfers between partitions end because the node is shutting down", stopping);
    }
  }

  private void carry(
      PartitionId destination, List<OutboxEntry> load, Supplier<List<OutboxEntry>> loading) {
    try {
      List<OutboxEntry> whole = loading.get();
      if (whole.isEmpty()) {
        rowMissing(destination, load.getFirst());
        return;
      }
      long previous = whole.getFirst().number() - 1;
      var _ =
          sender
              .send(destination, new Command.AcceptDeliveries(source, previous, whole))
              .whenComplete((reply, failure) -> taken(destination, whole, reply, failure));
    } catch (RuntimeException failure) {
      complain(destination, load.getFirst().number(), failure.toString());
      pause(destination);
    }
  }

  /** Either it was settled a moment ago, which the lane learns soon, or it is lost. */
  private void rowMissing(PartitionId destination, OutboxEntry entry) {
    complain(destination, entry.number(), "its row is missing from the database");
    pause(destination);
  }

  private void taken(
      PartitionId destination,
      List<OutboxEntry> load,
      @Nullable Reply reply,
      @Nullable Throwable failure) {
    if (failure == null && reply instanceof Reply.DeliveriesTaken taken) {
      if (taken.upTo() >= load.getFirst().number()) {
        loader.arrived(destination, taken.upTo());
        arrived(destination, taken.upTo());
        return;
      }
      complain(
          destination,
          load.getFirst().number(),
          "only " + taken.upTo() + " had been accepted by the destination");
    } else if (reply != null) {
      complain(destination, load.getFirst().number(), "answered with " + reply);
    }
    pause(destination);
  }

  private void arrived(PartitionId destination, long upTo) {
    synchronized (this) {
      OutboxLane lane = lane(destination);
      if (closed || isHeld(destination)) {
        // Carried once more afterwards, and then known to have arrived.
        lane.free();
        return;
      }
      lane.arrived(upTo);
    }
    settle(new Command.SettleOutbox(destination, upTo));
    carryNext(destination);
  }

  /**
   * It may enter the log during a later hold: what it forgets was at its destination before that
   * hold, and so is in the backup.
   */
  private void settle(Command.SettleOutbox command) {
    var _ =
        log.submitWithin(command, settleMillis)
            .whenComplete((_, failure) -> {
              if (failure != null && !isClosed()) {
                alarm.after(ClusterLimits.SETTLE_MILLIS, () -> settle(command));
              }
            });
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  /** Tries again a little later: the destination elects, or is overloaded, or a zone is gone. */
  private void pause(PartitionId destination) {
    long millis;
    synchronized (this) {
      if (closed) {
        return;
      }
      millis = lane(destination).nextPauseMillis();
    }
    alarm.after(
        millis,
        () -> {
          synchronized (this) {
            lane(destination).free();
          }
          carryNext(destination);
        });
  }

  /** The lane stands still until this is over; told once, however often it is tried. */
  private void complain(PartitionId destination, long number, String reason) {
    synchronized (this) {
      if (closed || !lane(destination).mayComplain()) {
        return;
      }
    }
    LOG.error(
        "outbox delivery is stalled source={} destination={} number={} reason={}",
        source.number(),
        destination.number(),
        number,
        reason);
  }
}
