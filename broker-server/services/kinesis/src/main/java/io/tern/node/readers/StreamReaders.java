package io.tern.node.readers;

import io.tern.disk.ServiceStorage;
import io.tern.node.metrics.Connector;
import io.tern.node.metrics.ConnectorMeters;
import io.tern.node.metrics.ConnectorMeters.State;
import io.tern.node.outbound.ConnectorHealth;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.raft.RaftFailure;
import io.tern.node.service.RepeatedTask;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.ShardLeader;
import io.tern.node.streams.Streams;
import io.tern.proto.console.ReaderStats;
import io.tern.proto.readers.PositionCommand;
import io.tern.proto.readers.PositionKey;
import io.tern.proto.readers.ReaderPosition;
import io.tern.proto.readers.ReaderStart;
import io.tern.proto.readers.ReaderStatsRequest;
import io.tern.proto.readers.ReaderStatsResult;
import io.tern.proto.streams.ShardDefinition;
import io.tern.state.PartitionId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Runs the readers of one service. Each shard is read by the leader of its partition, which also
 * stores the position, so neither records nor positions travel between nodes.
 */
public final class StreamReaders implements LeaderComponent {
  private final Streams streams;
  private final ServiceStorage<PositionCommand, PositionCommand, ReaderPosition, ReaderPosition>
      storage;
  private final Supplier<List<? extends Reader>> readers;
  private final LeaderCall<PositionKey, ReaderPosition> positionCall;
  private final LeaderCall<ReaderStatsRequest, ReaderStatsResult> statsCall;

  private final Map<PartitionId, ReaderTask> tasks = new ConcurrentHashMap<>();

  /** What has happened on this node since {@link #localStats} was last called, by reader. */
  private final Map<Long, ReaderStats> counts = new ConcurrentHashMap<>();

  /** The same since the last sample for CloudWatch. */
  private final Map<Long, ReaderStats> unsampled = new ConcurrentHashMap<>();

  private final String service;

  /**
   * @param service begins the names of its calls between nodes
   * @param storage from {@link PositionMachine#storage}
   * @param readers all that the mirror has; asked after definitions change, and must not block
   */
  public StreamReaders(
      Streams streams,
      String service,
      ServiceStorage<PositionCommand, PositionCommand, ReaderPosition, ReaderPosition> storage,
      Supplier<List<? extends Reader>> readers) {
    this.service = service;
    this.streams = streams;
    this.storage = storage;
    this.readers = readers;
    this.positionCall =
        LeaderCall.of(
            service + ".position",
            Codec.of(PositionKey.parser()),
            Codec.of(ReaderPosition.parser()),
            (term, key, _) -> answer(term, task -> task.position(key)));
    this.statsCall =
        LeaderCall.of(
            service + ".reader-stats",
            Codec.of(ReaderStatsRequest.parser()),
            Codec.of(ReaderStatsResult.parser()),
            (term, request, _) ->
                answer(
                    term,
                    task ->
                        ReaderStatsResult.newBuilder()
                            .putAllReaders(
                                task.stats(Set.copyOf(request.getReadersList())::contains))
                            .build()));
    streams.node().metrics().resourceSamples().addSampler(this::sample);
  }

  private <A> CompletableFuture<A> answer(LeaderTerm term, Function<ReaderTask, A> question) {
    ReaderTask task = tasks.get(term.partition());
    return task == null
        ? CompletableFuture.failedFuture(RaftFailure.notLeader(null))
        : CompletableFuture.completedFuture(question.apply(task));
  }

  @Override
  public void join(LeaderTerm term) {
    if (!term.partition().isCatalogue()) {
      ReaderTask task = new ReaderTask(this, term);
      ScheduledExecutorService timer = streams.node().timer();
      tasks.put(term.partition(), task);
      term.add(task);
      term.leaderTask(ShardLeader.class).add(task);
      term.add(new RepeatedTask(timer, ReaderLimits.FOLLOW_MILLIS, task::follow));
      term.add(new RepeatedTask(timer, ReaderLimits.UPKEEP_MILLIS, task::upkeep));
    }
  }

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return List.of(positionCall, statsCall);
  }

  /** The start of a reader that gets exactly the records which arrive from now on. */
  public CompletableFuture<ReaderStart> latest(KinesisStream stream, Executor home) {
    Map<Integer, Long> numbers = new ConcurrentHashMap<>();
    // Shards that a resharding only plans have the highest indexes, and are read from the
    // beginning.
    int nextShard =
        stream.definition().getNextShard() - stream.definition().getPlannedShardsCount();
    return CompletableFuture.allOf(
            stream.openShards().stream()
                .map(shard ->
                    streams
                        .reader()
                        .end(stream, shard, home)
                        .thenAccept(end -> numbers.put(shard.getIndex(), end.getNumber())))
                .toArray(CompletableFuture<?>[]::new))
        .thenApply(_ ->
            ReaderStart.newBuilder()
                .setStream(stream.id())
                .setNextShard(nextShard)
                .putAllNumbers(numbers)
                .build());
  }

  /**
   * The statistics of these readers by id, from the leaders that answer in time. It never fails.
   */
  public CompletableFuture<Map<Long, ReaderStats>> stats(
      List<? extends Reader> wanted, Executor home) {
    Map<Long, ReaderStats> stats = new ConcurrentHashMap<>();
    Map<Integer, Set<Long>> byPartition = new HashMap<>();
    for (Reader reader : wanted) {
      stats.put(reader.id(), ofSource(reader));
      Starts.source(streams.directory(), reader).stream()
          .flatMap(stream -> stream.definition().getShardsList().stream())
          .forEach(shard ->
              byPartition
                  .computeIfAbsent(shard.getPartition(), _ -> new HashSet<>())
                  .add(reader.id()));
    }
    return CompletableFuture.allOf(
            byPartition.entrySet().stream()
                .map(each -> collect(new PartitionId(each.getKey()), each.getValue(), stats))
                .toArray(CompletableFuture<?>[]::new))
        .thenApplyAsync(_ -> stats, home);
  }

  private CompletableFuture<?> collect(
      PartitionId partition, Set<Long> ids, Map<Long, ReaderStats> stats) {
    ReaderStats missing = ReaderStats.newBuilder().setIncomplete(true).build();
    return streams
        .node()
        .router()
        .ask(partition, statsCall, ReaderStatsRequest.newBuilder().addAllReaders(ids).build())
        .thenApply(ReaderStatsResult::getReadersMap)
        .orTimeout(ReaderLimits.STATS_MILLIS, TimeUnit.MILLISECONDS)
        .exceptionally(_ -> ids.stream().collect(Collectors.toMap(id -> id, _ -> missing)))
        .thenAccept(answer -> answer.forEach((id, each) -> stats.merge(id, each, Stats::sum)));
  }

  /** A reader's own stream is created with its first record, so it may be missing. */
  private ReaderStats ofSource(Reader reader) {
    Optional<String> refusal = reader.refusal();
    if (refusal.isPresent()) {
      return ConnectorHealth.failing(refusal.get(), streams.node().clock());
    }
    return reader.deletesDelivered() || Starts.source(streams.directory(), reader).isPresent()
        ? ReaderStats.getDefaultInstance()
        : ConnectorHealth.failing(
            "The source stream " + reader.stream().arn() + " has been deleted.",
            streams.node().clock());
  }

  /**
   * For metrics, which must call it regularly: the statistics of the shards that this node leads,
   * by reader. Records, bytes and attempts are those since the last call.
   */
  public Map<Long, ReaderStats> localStats() {
    sample();
    Map<Long, ReaderStats> stats = take(counts);
    boolean leadsCatalogue = streams.node().router().term(PartitionId.CATALOGUE).isPresent();
    for (Reader reader : all()) {
      if (leadsCatalogue) {
        stats.merge(reader.id(), ofSource(reader), Stats::sum);
      }
      show(reader.connector(), stats.getOrDefault(reader.id(), ReaderStats.getDefaultInstance()));
    }
    return stats;
  }

  /** The present lag, with the counts that it removes from the map. */
  private synchronized Map<Long, ReaderStats> take(Map<Long, ReaderStats> added) {
    Map<Long, ReaderStats> stats = new HashMap<>();
    for (ReaderTask task : tasks.values()) {
      task.stats(_ -> true).forEach((id, each) -> stats.merge(id, each, Stats::sum));
    }
    stats.replaceAll((_, each) ->
        each.toBuilder()
            .clearDeliveredRecords()
            .clearDeliveredBytes()
            .clearExpiredRecords()
            .clearFilteredRecords()
            .clearFailedRecords()
            .clearAbandonedRecords()
            .clearFailedAttempts()
            .build());
    for (Long id : List.copyOf(added.keySet())) {
      stats.merge(id, Objects.requireNonNull(added.remove(id)), Stats::sum);
    }
    return stats;
  }

  /**
   * A record that waits for its batch to fill has been read, so that time is no lag of the stream.
   */
  private void sample() {
    Map<Long, ReaderStats> stats = take(unsampled);
    for (Reader reader : all()) {
      ReaderStats own = stats.get(reader.id());
      if (own != null && reader.isEnabled()) {
        streams.node().metrics().resourceSamples().addReader(service, reader.connector(), own);
        Starts.source(streams.directory(), reader)
            .filter(_ -> !reader.deletesDelivered())
            .map(streams.meters()::of)
            .ifPresent(traffic ->
                traffic.readByConnector(
                    own.getDeliveredRecords(),
                    own.getDeliveredBytes(),
                    Math.max(0, own.getMillisBehind() - reader.buffering().millis())));
      }
    }
  }

  private void show(Connector connector, ReaderStats stats) {
    ConnectorMeters meters = streams.node().metrics().connectors();
    meters.add(
        connector,
        State.DELIVERED,
        stats.getDeliveredRecords()
            - stats.getFilteredRecords()
            - stats.getFailedRecords()
            - stats.getAbandonedRecords());
    meters.add(connector, State.WAITING, stats.getRecordsBehind());
    meters.add(connector, State.FILTERED, stats.getFilteredRecords());
    meters.add(connector, State.FAILED, stats.getFailedRecords());
    meters.add(connector, State.DISCARDED, stats.getExpiredRecords() + stats.getAbandonedRecords());
    meters.retentionRatio(connector, stats.getRetentionRatio());
  }

  /** Starts, changes and stops the readers on this node now, as the mirror says. */
  public void follow() {
    tasks
        .values()
        .forEach(task -> {
          var _ = task.follow();
        });
  }

  public ServiceStorage<PositionCommand, PositionCommand, ReaderPosition, ReaderPosition>
      storage() {
    return storage;
  }

  Streams streams() {
    return streams;
  }

  List<? extends Reader> all() {
    return readers.get();
  }

  CompletableFuture<ReaderPosition> position(ShardDefinition shard, PositionKey key) {
    return streams.node().router().ask(new PartitionId(shard.getPartition()), positionCall, key);
  }

  void count(long reader, ReaderStats more) {
    counts.merge(reader, more, Stats::sum);
    unsampled.merge(reader, more, Stats::sum);
  }

  void ended(LeaderTerm term, ReaderTask task) {
    tasks.remove(term.partition(), task);
  }
}
