package io.tern.node.raft.replica;

import io.tern.node.config.WallClock;
import io.tern.proto.cluster.PartitionTraffic;
import io.tern.state.AppliedEntry;
import io.tern.state.Attributed;
import io.tern.state.Attributed.Source;
import io.tern.state.Bytes;
import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.TopicChange;
import io.tern.state.TopicCommand;
import io.tern.state.limits.LoadLimits;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Measures what one {@link Replica} applies. It goes by the times in the log, so a replica that
 * catches up does not look busier than its partition was.
 */
public final class TrafficMeter {
  private static final Source DELIVERIES = new Source("deliveries", 0);
  private static final Source OTHER = new Source("other", 0);

  /** As a fraction of 2^32. Its multiples fall evenly, whatever pattern the traffic has. */
  private static final int GOLDEN_RATIO = 0x9E37_79B9;

  private record Window(PartitionTraffic traffic, long endedNanos) {}

  private final WallClock clock;
  private final LongSupplier threadCpuNanos;
  private volatile Window last = new Window(PartitionTraffic.getDefaultInstance(), 0);
  private final AtomicLong appliedBytes = new AtomicLong();

  // Used by the apply thread alone.
  private final Map<Source, Long> sources = new HashMap<>();
  private int sampler;
  private long beganMillis = -1;
  private long beganNanos;
  private long beganCpuNanos;
  private long activeNanos;
  private long commands;

  /** Commands, or the notifications that they stored if those are more. */
  private long steps;

  private long bytes;
  private long sampledWork;

  TrafficMeter(WallClock clock) {
    this(clock, ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime);
  }

  /**
   * @param threadCpuNanos the CPU time of the calling thread. Unlike elapsed time, it does not grow
   *     on a machine that is short of CPU.
   */
  TrafficMeter(WallClock clock, LongSupplier threadCpuNanos) {
    this.threadCpuNanos = threadCpuNanos;
    this.clock = clock;
  }

  /** From any thread. Without entries no window ends, so an old one means that it is idle. */
  public PartitionTraffic traffic() {
    Window window = last;
    long ageMillis = TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - window.endedNanos());
    return ageMillis < 2 * LoadLimits.WINDOW_MILLIS
        ? window.traffic()
        : PartitionTraffic.getDefaultInstance();
  }

  /** From any thread: the size of all entries so far. */
  public long appliedBytes() {
    return appliedBytes.get();
  }

  /** The time to give to {@link #applied} when an entry begins. */
  long nowNanos() {
    return clock.monotonicNanos();
  }

  /** On the apply thread. One command of each entry is sampled for its source. */
  void applied(Entry entry, int entryBytes, AppliedEntry applied, long sinceNanos) {
    activeNanos += nowNanos() - sinceNanos;
    long nowMillis = entry.time().queueMillis();
    if (beganMillis < 0) {
      beginWindow(nowMillis);
    } else if (nowMillis - beganMillis >= LoadLimits.WINDOW_MILLIS) {
      endWindow(nowMillis);
    }
    int count = entry.commands().size();
    int entrySteps = Math.max(count, notifications(applied));
    commands += count;
    steps += entrySteps;
    bytes += entryBytes;
    appliedBytes.addAndGet(entryBytes);
    if (count > 0) {
      sampler += GOLDEN_RATIO;
      int place = (int) ((Integer.toUnsignedLong(sampler) * count) >>> Integer.SIZE);
      sample(entry.commands().get(place), count, applied);
      if (entrySteps > count) {
        sample(fanOutFrom(entry.commands(), place), entrySteps - count, applied);
      }
    }
  }

  /** The next command from that place on that can store many notifications. */
  private static Command fanOutFrom(List<Command> commands, int place) {
    for (int i = 0; i < commands.size(); i++) {
      Command command = commands.get((place + i) % commands.size());
      if (command instanceof TopicCommand.Publish || command instanceof Command.AcceptDeliveries) {
        return command;
      }
    }
    return commands.get(place);
  }

  /** One publish, or one call from another partition, can store thousands of notifications. */
  private static int notifications(AppliedEntry applied) {
    int stored = 0;
    for (Change change : applied.changes()) {
      if (change instanceof TopicChange.NotificationStored
          || change instanceof Change.MessageArrived
          || change instanceof Change.MessageStored) {
        stored++;
      }
    }
    return stored;
  }

  private void sample(Command command, long standsFor, AppliedEntry applied) {
    switch (command) {
      case Command.SendMessage send -> add(Source.of(send.queue()), standsFor, send.content());
      case Command.QueueCommand other -> add(Source.of(other.queue()), standsFor, Bytes.EMPTY);
      case TopicCommand.Publish publish ->
          add(Source.of(publish.topic()), standsFor, publish.content());
      case Command.ServiceCommand own -> add(source(own, applied), standsFor, own.command());
      case Command.AcceptDeliveries _ -> add(DELIVERIES, standsFor, Bytes.EMPTY);
      case TopicCommand _, Command.CatalogueCommand _, Command.CommonCommand _ ->
          add(OTHER, standsFor, Bytes.EMPTY);
    }
  }

  private static Source source(Command.ServiceCommand command, AppliedEntry applied) {
    for (Change change : applied.changes()) {
      if (change instanceof Change.ServiceChange own
          && own.service() == command.service()
          && own.change() instanceof Attributed attributed) {
        return attributed.trafficSource();
      }
    }
    return OTHER;
  }

  private void add(Source source, long standsFor, Bytes content) {
    long work = standsFor * (LoadLimits.BYTES_PER_COMMAND + content.size());
    sampledWork += work;
    if (sources.size() < LoadLimits.COUNTED_SOURCES || sources.containsKey(source)) {
      sources.merge(source, work, Long::sum);
    }
  }

  private void endWindow(long nowMillis) {
    long millis = nowMillis - beganMillis;
    PartitionTraffic.Builder traffic =
        PartitionTraffic.newBuilder()
            .setCommandsPerSecond(commands * 1_000 / millis)
            .setBytesPerSecond(bytes * 1_000 / millis)
            .setLoad((steps + bytes / LoadLimits.BYTES_PER_COMMAND) * 1_000 / millis)
            .setBusyPercent(percent(threadCpuNanos.getAsLong() - beganCpuNanos))
            .setActivePercent(percent(activeNanos));
    sources.entrySet().stream()
        .filter(each -> 100 * each.getValue() >= sampledWork)
        .sorted(Map.Entry.<Source, Long>comparingByValue().reversed())
        .limit(LoadLimits.SHOWN_SOURCES)
        .forEach(each ->
            traffic
                .addSourcesBuilder()
                .setKind(each.getKey().kind())
                .setId(Long.toString(each.getKey().id()))
                .setPercent((int) (100 * each.getValue() / sampledWork)));
    last = new Window(traffic.build(), clock.monotonicNanos());
    beginWindow(nowMillis);
  }

  /** A replica that was reopened has another apply thread, whose CPU time begins at zero. */
  private int percent(long nanos) {
    long elapsedNanos = Math.max(1, clock.monotonicNanos() - beganNanos);
    return Math.clamp(100 * nanos / elapsedNanos, 0, 100);
  }

  private void beginWindow(long nowMillis) {
    sources.clear();
    beganMillis = nowMillis;
    beganNanos = clock.monotonicNanos();
    beganCpuNanos = threadCpuNanos.getAsLong();
    activeNanos = 0;
    steps = 0;
    commands = 0;
    bytes = 0;
    sampledWork = 0;
  }
}
