package io.tern.node.series;

import io.tern.node.config.RandomIds;
import io.tern.node.metrics.ResourceSamples;
import io.tern.node.metricstore.MetricKeys;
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
import io.tern.proto.metrics.MetricChange;
import io.tern.proto.metrics.MetricCommand;
import io.tern.proto.metrics.PointRow;
import io.tern.proto.metrics.PointWrite;
import io.tern.proto.metrics.SeriesId;
import io.tern.proto.metrics.SeriesKind;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.catalogue.QueueDefinition;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Writes this node's share of Tern's own metrics when a minute ends: its counters, and the gauges
 * of the queues that it leads. Only its own thread touches its state.
 */
public final class Collector implements TimedWork, AutoCloseable {
  static final long MINUTE_SECONDS = 60;

  private final NodeContext node;
  private final Timers timers;
  private final CollectionSwitch collection;
  private final MetricWriter store;
  private final QueueSampler queues;
  private final ResourceSamples samples;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("metric-collector").factory());
  private final UnwrittenCounters watchedCounters;
  private final UnwrittenCounters otherCounters;
  private final FirstFailures failures;

  /**
   * What alarms watched when the last minute ended, and the partitions whose part of that is
   * stored.
   */
  private Set<SeriesId> watched = Set.of();

  private final Set<PartitionId> sampledForAlarms = new HashSet<>();

  /** Whether counters were dropped when the last minute ended. */
  private boolean hasDropped;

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
    this.watchedCounters = new UnwrittenCounters(store, /* isWatched= */ true);
    this.otherCounters = new UnwrittenCounters(store, /* isWatched= */ false);
    this.queues = queues;
    this.samples = node.metrics().resourceSamples();
    this.failures = new FirstFailures(store, samples);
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
        write();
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
    watched = store.watched().own();
    samples.watch(watched);
    samples.runSamplers();
    PointPacker ofAlarms = watchedCounters.packer(minute);
    PointPacker others = otherCounters.packer(minute);
    samples.drain((series, row) ->
        (watched.contains(series) ? ofAlarms : others).add(point(series, minute, writer, row)));
    ofAlarms.flush();
    others.flush();
    long lost = samples.takeDropped();
    if (lost > 0) {
      store.markers().add(MetricMachine.OWN, /* isWatched= */ false, minute);
    }
    lost += watchedCounters.trim(isOn) + otherCounters.trim(isOn);
    store.drop(
        isOn ? lost : 0, "this node has no more memory for counters that are not stored yet");
    hasDropped = lost > 0;
    minute = currentMinute();
    writer = newWriter();
    sampled.clear();
    sampledForAlarms.clear();
    ledSinceLastMinute = ledSinceThisMinute;
    ledSinceThisMinute = node.router().leading();
    queues.forgetEmpty();
  }

  /** While the store is full, only what alarms need is written. */
  private void write() {
    writeForAlarms();
    try {
      otherCounters.write();
      unsampled().forEach(term -> writeGauges(term, /* onlyWatched= */ false));
      failures.write(minute, writer, timers.changes());
    } catch (TernException refusal) {
      unsampled()
          .filter(term -> !watched.isEmpty() && !sampledForAlarms.contains(term.partition()))
          .forEach(term -> writeGauges(term, /* onlyWatched= */ true));
      store.warn("only the metrics that alarms watch are stored. " + refusal.getMessage());
    }
  }

  private Stream<LeaderTerm> unsampled() {
    return node.router().leading().stream()
        .filter(term -> !term.partition().isCatalogue() && !sampled.contains(term.partition()));
  }

  private void writeForAlarms() {
    store.commitMarkers();
    watchedCounters.write();
  }

  /**
   * Hears the changes of the store at its leader. An hour that makes room before it expires is
   * dropped data too.
   */
  public void applied(MetricChange change) {
    if (change.getSweptMillis() == 0 && !change.getAccount().equals(MetricMachine.OWN)) {
      change.getHoursList().stream()
          .filter(hour -> hour.getSize() == 0)
          .forEach(hour ->
              store
                  .markers()
                  .add(
                      change.getAccount(),
                      /* isWatched= */ true,
                      (hour.getKey() + 1) * MetricKeys.HOUR_SECONDS - 1));
    }
  }

  /** The partition's own row comes last: with it, a queue without a row was empty. */
  private void writeGauges(LeaderTerm term, boolean onlyWatched) {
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
              store.commit(MetricMachine.STORAGE.command(command), onlyWatched);
            });
    for (QueueDefinition queue : node.mirror().allQueues()) {
      int index = queue.partitions().indexOf(partition);
      if (index >= 0 && (!onlyWatched || watched.contains(gaugesOf(queue.queue())))) {
        PointRow row =
            queues.sample(term, queue.queue().part(index), Arn.isFifo(queue.name().name()));
        if (row.getAggregatesCount() > 0) {
          packer.add(point(gaugesOf(queue.queue()), last, partition.number(), row));
        }
      }
    }
    Consumer<SeriesKind> mark =
        kind ->
            packer.add(point(ofPartition(kind, partition), last, 0, PointRow.getDefaultInstance()));
    if (ledSinceLastMinute.contains(term)) {
      mark.accept(onlyWatched || hasDropped ? SeriesKind.WATCHED_COUNTED : SeriesKind.COUNTED);
    }
    mark.accept(onlyWatched ? SeriesKind.WATCHED_SAMPLED : SeriesKind.SAMPLED);
    packer.flush();
    (onlyWatched ? sampledForAlarms : sampled).add(partition);
  }

  /** The asker knows that collection is on, even if this node's mirror does not yet. */
  private CurrentAnswer current(LeaderTerm term, CurrentQuestion question) {
    catchUp(/* isOn= */ true);
    CurrentAnswer.Builder answer =
        CurrentAnswer.newBuilder().addAllPoints(store.markers().unstored());
    if (question.getCountersCount() > 0) {
      samples.runSamplers();
    }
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
                    writeForAlarms();
                    otherCounters.write();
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
                  watchedCounters.clear();
                  otherCounters.clear();
                  store.markers().clear();
                  store.commit(
                      MetricMachine.STORAGE.command(
                          MetricCommand.newBuilder().setClear(true).build()),
                      /* isForAlarms= */ false);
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
