package io.tern.node.timers;

import com.google.protobuf.ByteString;
import io.tern.disk.ServiceRows;
import io.tern.node.targets.Targets;
import io.tern.node.timerstore.TimerKeys;
import io.tern.node.timerstore.TimerLimits;
import io.tern.node.timerstore.TimerMachine;
import io.tern.proto.timers.Delivery;
import io.tern.proto.timers.NewDelivery;
import io.tern.proto.timers.RowWrite;
import io.tern.proto.timers.Timer;
import io.tern.proto.timers.TimerChange;
import io.tern.proto.timers.TimerCommand;
import io.tern.proto.timers.Usage;
import io.tern.state.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/** The edits of one commit. Its reads see its own writes, and block. One thread uses it. */
public final class TimerBatch {
  private final ServiceRows rows;
  private final Targets targets;
  private final long nowMillis;
  private final TimerChange.Builder change = TimerChange.newBuilder();
  private final List<NewDelivery> deliveries = new ArrayList<>();
  private final Map<Long, Usage> usage = new TreeMap<>();
  private final Map<Bytes, Optional<StoredTimer>> timers = new HashMap<>();
  private final Set<Bytes> settled = new HashSet<>();
  private final List<Consumer<RecentFailures>> reports = new ArrayList<>();

  /** What the rows that it has read held before. */
  private final Map<Bytes, Timer> originals = new HashMap<>();

  private final List<Long> triggered = new ArrayList<>();

  private Usage total;
  private long bytes;
  private boolean setsDueTimes;

  private record StoredTimer(Timer timer, int bytes) {}

  TimerBatch(ServiceRows rows, Targets targets, long revision, Usage total, long nowMillis) {

    this.rows = rows;
    this.targets = targets;
    this.total = total;
    this.nowMillis = nowMillis;
    change.setRevision(revision + 1);
  }

  /** By the clock on which the nodes agree. */
  public long nowMillis() {
    return nowMillis;
  }

  /** Whether the partition can take another timer, or a larger one. */
  public boolean hasRoom() {
    return total.getTimers() < TimerLimits.TIMERS
        && total.getTimerBytes() < TimerLimits.TIMER_BYTES;
  }

  public Optional<Timer> find(long owner, String name) {
    return find(TimerKeys.timer(owner, name));
  }

  Optional<Timer> find(Bytes key) {
    return stored(key).map(StoredTimer::timer);
  }

  private Optional<StoredTimer> stored(Bytes key) {
    return timers.computeIfAbsent(
        key,
        _ ->
            rows.get(key)
                .map(row -> {
                  // What is only read counts a little, because the batch holds it.
                  bytes += row.size() / 16;
                  Timer timer = targets.cipher().timer(key, row);
                  originals.put(key, timer);
                  return new StoredTimer(timer, row.size());
                }));
  }

  public static OptionalLong dueMillis(Timer timer) {
    return timer.hasDueMillis() ? OptionalLong.of(timer.getDueMillis()) : OptionalLong.empty();
  }

  /** Adds or replaces the timer, with that due time or with none. */
  public void put(Timer given, OptionalLong dueMillis) {
    Timer.Builder next = given.toBuilder().clearDueMillis();
    dueMillis.ifPresent(next::setDueMillis);
    setsDueTimes |= dueMillis.isPresent() || given.hasDueMillis();
    Timer timer = next.build();
    remove(timer);
    Bytes key = TimerKeys.timer(timer.getOwner(), timer.getName());
    ByteString row = targets.cipher().seal(timer.getOwner(), timer).toByteString();
    write(key, row);
    writeDue(timer, ByteString.EMPTY);
    timers.put(key, Optional.of(new StoredTimer(timer, row.size())));
    countRow(timer, 1, row.size());
  }

  /** Removes the timer of that owner and name, if there is one. */
  public void remove(Timer timer) {
    Bytes key = TimerKeys.timer(timer.getOwner(), timer.getName());
    stored(key)
        .ifPresent(old -> {
          write(key, null);
          writeDue(old.timer(), null);
          timers.put(key, Optional.empty());
          countRow(old.timer(), -1, -old.bytes());
        });
  }

  private void countRow(Timer timer, int rows, int rowBytes) {
    Usage.Builder counts = Usage.newBuilder();
    count(
        timer.getOwner(),
        timer.getRecord()
            ? counts.setRecords(rows)
            : counts.setTimers(rows).setTimerBytes(rowBytes));
  }

  public void deliver(Delivery delivery) {
    NewDelivery prepared = targets.prepare(delivery);
    add(prepared);
    if (prepared.hasMessage()) {
      report(failures -> failures.succeeded(delivery));
    }
  }

  /** Counts the occurrences from that due time on as lost. */
  public void skip(Timer timer, long dueMillis, long count, String reason) {
    count(timer.getOwner(), Usage.newBuilder().setDiscarded(count));
    report(failures -> failures.skipped(timer, dueMillis, reason));
  }

  /** Updates the recent failures after the commit. */
  public void report(Consumer<RecentFailures> update) {
    reports.add(update);
  }

  void add(NewDelivery delivery) {
    deliveries.add(delivery);
    bytes += delivery.getSerializedSize();
  }

  /** Deletes a pending row. Returns false if an earlier commit has done so. */
  boolean settle(Bytes key) {
    Optional<Bytes> row = rows.get(key).filter(_ -> settled.add(key));
    row.ifPresent(value -> {
      write(key, null);
      count(TimerKeys.owner(key), Usage.newBuilder().setPending(-1).setPendingBytes(-value.size()));
    });
    return row.isPresent();
  }

  void count(long owner, Usage.Builder counts) {
    Usage added = counts.setOwner(owner).build();
    usage.merge(owner, added, TimerMachine::sum);
    total = TimerMachine.sum(total, added);
  }

  void forget(long owner) {
    change.addForgotten(owner);
  }

  void resume() {
    change.setPaused(false);
  }

  private void writeDue(Timer timer, @Nullable ByteString value) {
    if (timer.hasDueMillis()) {
      write(TimerKeys.due(timer.getDueMillis(), timer.getOwner(), timer.getName()), value);
    }
  }

  boolean setsDueTimes() {
    return setsDueTimes;
  }

  void write(Bytes key, @Nullable ByteString value) {
    RowWrite.Builder write = change.addWritesBuilder().setKey(ByteString.copyFrom(key.array()));
    bytes += key.size();
    if (value != null) {
      write.setValue(value);
      bytes += value.size();
    }
  }

  boolean isFull() {
    return bytes >= TimerLimits.COMMIT_BYTES;
  }

  boolean isEmpty() {
    return usage.isEmpty()
        && change.getWritesCount() == 0
        && deliveries.isEmpty()
        && !change.hasPaused()
        && change.getForgottenCount() == 0;
  }

  /** Counts, after the commit, that a rule has fired. */
  public void trigger(long owner) {
    triggered.add(owner);
  }

  List<Long> triggered() {
    return triggered;
  }

  List<Consumer<RecentFailures>> reports() {
    return reports;
  }

  long revision() {
    return change.getRevision();
  }

  List<Long> forgotten() {
    return change.getForgottenList();
  }

  /** Gives each definition that it removes with -1, and each that it adds with 1. */
  void forEachRedefined(ObjIntConsumer<Timer> counter) {
    timers.forEach((key, stored) -> {
      Optional<Timer> before = Optional.ofNullable(originals.get(key));
      Optional<Timer> after = stored.map(StoredTimer::timer);
      if (!before.map(Timer::getDefinition).equals(after.map(Timer::getDefinition))) {
        before.ifPresent(timer -> counter.accept(timer, -1));
        after.ifPresent(timer -> counter.accept(timer, 1));
      }
    });
  }

  TimerCommand toCommand() {
    return TimerCommand.newBuilder()
        .setChange(change.clone().addAllUsage(usage.values()))
        .addAllDeliveries(deliveries)
        .build();
  }
}
