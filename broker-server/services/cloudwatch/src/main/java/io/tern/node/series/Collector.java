package io.tern.node.series;

import io.tern.node.config.RandomIds;
import io.tern.node.metrics.ResourceSamples;
import io.tern.node.metricstore.MetricLimits;
import io.tern.node.metricstore.MetricMachine;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.partition.TimedWork;
import io.tern.node.queues.QueueSampler;
import io.tern.node.raft.RaftFailure;
import io.tern.node.service.NodeContext;
import io.tern.node.timers.Timers;
import io.tern.proto.metrics.CurrentAnswer;
import io.tern.proto.metrics.CurrentQuestion;
import io.tern.proto.metrics.MetricCommand;
import io.tern.proto.metrics.PointRow;
import io.tern.proto.metrics.PointWrite;
import io.tern.proto.metrics.SeriesId;
import io.tern.proto.metrics.SeriesKind;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.state.Command;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.catalogue.QueueDefinition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Writes this node's share of Tern's own metrics when a minute ends: its counters, and the gauges
 * of the queues that it leads. Only its own thread touches its state.
 */
public final class Collector implements TimedWork, AutoCloseable {
  static final long MINUTE_SECONDS = 60;

  /** Commands are held encoded, which takes a fraction of the memory. */
  private record Unwritten(long minute, Command command, int points, int bytes) {}

  private final NodeContext node;
  private final Timers timers;
  private final CollectionSwitch collection;
  private final MetricWriter store;
  private final QueueSampler queues;
  private final ResourceSamples samples;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("metric-collector").factory());
  private final Deque<Unwritten> unwritten = new ArrayDeque<>();

  /** The partitions whose gauges are stored for the last minute. */
  private final Set<PartitionId> sampled = new HashSet<>();

  private final LeaderCall<CurrentQuestion, CurrentAnswer> call =
      LeaderCall.of(
          "metrics.current",
          Codec.of(CurrentQuestion.parser()),
          Codec.of(CurrentAnswer.parser()),
          (term, question, _) ->
              CompletableFuture.supplyAsync(() -> current(term, question), thread)
                  .orTimeout(MetricLimits.CURRENT_MILLIS, TimeUnit.MILLISECONDS));

  /** The start of the current minute, in seconds. */
  private long minute;

  /**
   * Another for each minute, so that neither a restart nor a clock that goes back replaces a row.
   */
  private long writer = newWriter();

  /** The terms that this node had when the current minute began, and when the last one did. */
  private List<LeaderTerm> ledSinceThisMinute = List.of();

  private List<LeaderTerm> ledSinceLastMinute = List.of();

  private volatile long finishedMinute;

  public Collector(
      NodeContext node,
      Timers timers,
      CollectionSwitch collection,
      MetricWriter store,
      QueueSampler queues) {
    this.node = node;
    this.timers = timers;
    this.collection = collection;
    this.store = store;
    this.queues = queues;
    this.samples = node.metrics().resourceSamples();
    this.minute = currentMinute();
    this.finishedMinute = minute;
  }

  public LeaderCall<CurrentQuestion, CurrentAnswer> call() {
    return call;
  }

  /**
   * From now on it wakes at every full second, because a new leader should sample its queues at
   * once.
   */
  public void start() {
    var _ =
        thread.schedule(
            () -> {
              catchUp();
              start();
            },
            1_000L - Math.floorMod(timers.nowMillis(), 1_000),
            TimeUnit.MILLISECONDS);
  }

  long currentMinute() {
    return timers.nowMillis() / 60_000 * MINUTE_SECONDS;
  }

  private static long newWriter() {
    return RandomIds.next().getLeastSignificantBits();
  }

  private void catchUp() {
    catchUp(collection.isOn());
  }

  private void catchUp(boolean isOn) {
    try {
      if (currentMinute() != minute) {
        endMinute(isOn);
      }
      // Until the mirror has caught up, a queue that it lacks would count as empty.
      if (isOn && node.connectors().isReady()) {
        writeCounters();
        node.router().leading().stream()
            .filter(term -> !term.partition().isCatalogue() && !sampled.contains(term.partition()))
            .forEach(this::writeGauges);
      }
    } catch (TernException refusal) {
      store.warn(
          "alarms lack the metrics of this node, because the store refuses them. "
              + refusal.getMessage());
    } catch (RuntimeException failure) {
      Timers.logFailure("writing metrics", failure);
    }
    finishedMinute = minute;
  }

  private void endMinute(boolean isOn) {
    PointPacker packer =
        new PointPacker(
            MetricMachine.OWN,
            command ->
                unwritten.add(
                    new Unwritten(
                        minute,
                        MetricMachine.STORAGE.command(command),
                        command.getPointsCount(),
                        command.getSerializedSize())));
    samples.drain((series, row) -> packer.add(point(series, minute, writer, row)));
    packer.flush();
    long lost = samples.takeDropped();
    while (unwritten.stream().map(Unwritten::minute).distinct().count()
            > (isOn ? MetricLimits.UNWRITTEN_MINUTES : MetricLimits.UNUSED_MINUTES)
        || unwritten.stream().mapToLong(Unwritten::bytes).sum()
            > Runtime.getRuntime().maxMemory() / (isOn ? 16 : 256)) {
      lost += unwritten.removeFirst().points();
    }
    store.drop(
        isOn ? lost : 0, "this node has no more memory for counters that are not stored yet");
    minute = currentMinute();
    writer = newWriter();
    sampled.clear();
    ledSinceLastMinute = lost == 0 ? ledSinceThisMinute : List.of();
    ledSinceThisMinute = node.router().leading();
    queues.forgetEmpty();
  }

  private void writeCounters() {
    while (!unwritten.isEmpty()) {
      store.commit(unwritten.getFirst().command());
      unwritten.removeFirst();
    }
  }

  /** The partition's own row comes last: with it, a queue without a row was empty. */
  private void writeGauges(LeaderTerm term) {
    PartitionId partition = term.partition();
    long last = minute - MINUTE_SECONDS;
    QueueSampler.refresh(term);
    PointPacker packer =
        new PointPacker(
            MetricMachine.OWN,
            command -> {
              // A replica that has closed meanwhile reports every age as zero.
              if (!node.router().leading().contains(term)) {
                throw RaftFailure.notLeader(null);
              }
              store.commit(MetricMachine.STORAGE.command(command));
            });
    for (QueueDefinition queue : node.mirror().allQueues()) {
      int index = queue.partitions().indexOf(partition);
      if (index >= 0) {
        PointRow row =
            queues.sample(term, queue.queue().part(index), Arn.isFifo(queue.name().name()));
        if (row.getAggregatesCount() > 0) {
          packer.add(point(gaugesOf(queue.queue()), last, partition.number(), row));
        }
      }
    }
    if (ledSinceLastMinute.contains(term)) {
      packer.add(
          point(
              ofPartition(SeriesKind.COUNTED, partition), last, 0, PointRow.getDefaultInstance()));
    }
    packer.add(
        point(ofPartition(SeriesKind.SAMPLED, partition), last, 0, PointRow.getDefaultInstance()));
    packer.flush();
    sampled.add(partition);
  }

  /** The asker knows that collection is on, even if this node's mirror does not yet. */
  private CurrentAnswer current(LeaderTerm term, CurrentQuestion question) {
    catchUp(/* isOn= */ true);
    CurrentAnswer.Builder answer = CurrentAnswer.newBuilder();
    question
        .getCountersList()
        .forEach(series -> answer.addPoints(point(series, minute, writer, samples.peek(series))));
    List<CurrentQuestion.Part> led =
        question.getPartsList().stream()
            .filter(part -> part.getPartition() == term.partition().number())
            .toList();
    if (!led.isEmpty()) {
      QueueSampler.refresh(term);
    }
    for (CurrentQuestion.Part part : led) {
      QueueId queue = new QueueId(part.getQueue());
      answer.addPoints(
          point(
              gaugesOf(queue),
              minute,
              part.getPartition(),
              queues.sample(term, queue, part.getFifo())));
    }
    return answer.build();
  }

  static SeriesId ofPartition(SeriesKind kind, PartitionId partition) {
    return SeriesId.newBuilder().setKind(kind).setId(partition.number()).build();
  }

  private static SeriesId gaugesOf(QueueId part) {
    return SeriesId.newBuilder()
        .setKind(SeriesKind.QUEUE_GAUGES)
        .setId(part.whole().number())
        .build();
  }

  static PointWrite point(SeriesId series, long seconds, long writer, PointRow row) {
    return PointWrite.newBuilder()
        .setSeries(series)
        .setSeconds(seconds)
        .setWriter(writer)
        .setRow(row)
        .build();
  }

  /**
   * Saves the counters of the unfinished minute, as far as that succeeds in a moment. It blocks.
   */
  public void flush() {
    if (collection.isOn()) {
      var _ =
          CompletableFuture.runAsync(
                  () -> {
                    endMinute(/* isOn= */ true);
                    writeCounters();
                  },
                  thread)
              .orTimeout(MetricLimits.CURRENT_MILLIS, TimeUnit.MILLISECONDS)
              .exceptionally(_ -> null)
              .join();
    }
  }

  /** Deletes all metric data. It blocks. */
  public void reset() {
    var _ =
        CompletableFuture.runAsync(
                () -> {
                  endMinute(/* isOn= */ false);
                  unwritten.clear();
                  store.commit(
                      MetricMachine.STORAGE.command(
                          MetricCommand.newBuilder().setClear(true).build()));
                },
                thread)
            .join();
  }

  @Override
  public void clockAdvanced() {
    thread.execute(this::catchUp);
  }

  @Override
  public long dueInMillis() {
    return finishedMinute == currentMinute() ? NEVER : 0;
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
