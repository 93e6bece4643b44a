package io.tern.node.streams;

import io.tern.node.api.Failures;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.service.RepeatedTask;
import io.tern.proto.streams.Position;
import io.tern.proto.streams.ShardDefinition;
import io.tern.proto.streams.ShardDemand;
import io.tern.proto.streams.ThroughputReply;
import io.tern.proto.streams.ThroughputRequest;
import io.tern.protocols.TernException;
import io.tern.state.PartitionId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;

/**
 * Applies AWS's throughput limits to the streams that ask for them; other streams pass at no cost.
 * As a component, it gives each data partition's leader the budgets and the splitting of hot
 * shards.
 */
public record Throughput(Streams streams) implements LeaderComponent {
  private static final CompletableFuture<Void> ALLOWED = CompletableFuture.completedFuture(null);

  @Override
  public void join(LeaderTerm term) {
    if (!term.partition().isCatalogue()) {
      ShardBudgets budgets = new ShardBudgets(streams.node().clock()::monotonicNanos);
      ShardGrowth growth = new ShardGrowth(streams, term);
      term.add(budgets);
      term.add(
          new RepeatedTask(
              streams.node().timer(),
              ThroughputLimits.SAMPLE_MILLIS,
              () -> {
                budgets.forgetIdle();
                return growth.round();
              }));
    }
  }

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return List.of(ShardBudgets.CALL);
  }

  /** As {@link RecordWriter#write}, but records beyond the limits fail instead. All are metered. */
  public CompletableFuture<List<PutOutcome>> write(
      KinesisStream stream, List<NewRecord> records, Executor home) {
    return (isLimited(stream)
            ? writeLimited(stream, records, home)
            : streams.writer().write(stream, records, home))
        .thenApply(outcomes -> {
          streams.meters().of(stream).written(records, outcomes);
          return outcomes;
        });
  }

  private CompletableFuture<List<PutOutcome>> writeLimited(
      KinesisStream stream, List<NewRecord> records, Executor home) {
    Map<Integer, Map<Integer, List<Integer>>> byPartition = new TreeMap<>();
    for (int place = 0; place < records.size(); place++) {
      ShardDefinition shard = stream.openShards().get(stream.placeOf(records.get(place).hash()));
      byPartition
          .computeIfAbsent(shard.getPartition(), _ -> new TreeMap<>())
          .computeIfAbsent(shard.getIndex(), _ -> new ArrayList<>())
          .add(place);
    }
    Map<Integer, PutOutcome> refused = new ConcurrentHashMap<>();
    List<CompletableFuture<Void>> asked = new ArrayList<>();
    byPartition.forEach((partition, byShard) ->
        asked.add(refusals(stream, partition, byShard, records, home).thenAccept(refused::putAll)));
    return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
        .thenCompose(_ -> writeOthers(stream, records, refused, home));
  }

  /** The outcomes of one partition's records that may not be written, by their place. */
  private CompletableFuture<Map<Integer, PutOutcome>> refusals(
      KinesisStream stream,
      int partition,
      Map<Integer, List<Integer>> byShard,
      List<NewRecord> records,
      Executor home) {
    List<ShardDemand> demands = new ArrayList<>();
    byShard.forEach((shard, places) -> {
      ShardDemand.Builder demand = ShardDemand.newBuilder().setShard(shard);
      places.stream()
          .map(records::get)
          .forEach(record -> demand.addBytes(record.key().size() + record.data().size()));
      demands.add(demand.build());
    });
    return ask(stream, partition, ThroughputRequest.Kind.WRITE, demands, home)
        .handle((reply, failure) -> {
          Map<Integer, PutOutcome> refused = new HashMap<>();
          int next = 0;
          for (Map.Entry<Integer, List<Integer>> shard : byShard.entrySet()) {
            List<Integer> places = shard.getValue();
            int allowed = failure == null ? reply.getAllowed(next++) : 0;
            if (allowed < places.size()) {
              PutOutcome outcome =
                  new PutOutcome.Failed(
                      failure == null ? exceeded(stream, shard.getKey()) : Failures.told(failure));
              places.subList(allowed, places.size()).forEach(place -> refused.put(place, outcome));
            }
          }
          return refused;
        });
  }

  private CompletableFuture<List<PutOutcome>> writeOthers(
      KinesisStream stream,
      List<NewRecord> records,
      Map<Integer, PutOutcome> refused,
      Executor home) {
    List<NewRecord> allowed =
        IntStream.range(0, records.size())
            .filter(place -> !refused.containsKey(place))
            .mapToObj(records::get)
            .toList();
    return streams
        .writer()
        .write(stream, allowed, home)
        .thenApply(written -> {
          List<PutOutcome> outcomes = new ArrayList<>(written);
          new TreeMap<>(refused).forEach((place, outcome) -> outcomes.add(place, outcome));
          return outcomes;
        });
  }

  /** Fails if the shard has had too many calls of GetShardIterator. */
  public CompletableFuture<Void> allowIterator(
      KinesisStream stream, ShardDefinition shard, Executor home) {
    return isLimited(stream)
        ? take(stream, shard, ThroughputRequest.Kind.ITERATOR, 0, home)
        : ALLOWED;
  }

  /** As {@link RecordReader#read}, but it fails if the shard has been read too much. */
  public CompletableFuture<RecordPage> read(
      KinesisStream stream,
      ShardDefinition shard,
      Position from,
      RecordReader.Amount amount,
      Executor home) {
    if (!isLimited(stream)) {
      return streams.reader().read(stream, shard, from, amount, home);
    }
    return take(stream, shard, ThroughputRequest.Kind.READ, 0, home)
        .thenCompose(_ -> streams.reader().read(stream, shard, from, amount, home))
        .thenCompose(page -> {
          int bytes =
              page.records().stream()
                  .mapToInt(each -> each.key().size() + each.data().size())
                  .sum();
          return bytes == 0
              ? CompletableFuture.completedFuture(page)
              : take(stream, shard, ThroughputRequest.Kind.RETURNED, bytes, home)
                  .handle((_, _) -> page);
        });
  }

  private CompletableFuture<Void> take(
      KinesisStream stream,
      ShardDefinition shard,
      ThroughputRequest.Kind kind,
      int bytes,
      Executor home) {
    ShardDemand demand =
        ShardDemand.newBuilder().setShard(shard.getIndex()).addBytes(bytes).build();
    return ask(stream, shard.getPartition(), kind, List.of(demand), home)
        .thenAccept(reply -> {
          if (reply.getAllowed(0) == 0) {
            throw exceeded(stream, shard.getIndex());
          }
        });
  }

  private CompletableFuture<ThroughputReply> ask(
      KinesisStream stream,
      int partition,
      ThroughputRequest.Kind kind,
      List<ShardDemand> demands,
      Executor home) {
    ThroughputRequest request =
        ThroughputRequest.newBuilder()
            .setStream(stream.id())
            .setKind(kind)
            .addAllShards(demands)
            .build();
    return streams
        .node()
        .router()
        .ask(new PartitionId(partition), ShardBudgets.CALL, request)
        .whenCompleteAsync((_, _) -> {}, home);
  }

  private static boolean isLimited(KinesisStream stream) {
    return stream.definition().getTagsOrDefault(StreamLimits.THROUGHPUT_TAG, "").equals("true");
  }

  private static TernException exceeded(KinesisStream stream, int shard) {
    return KinesisError.THROUGHPUT_EXCEEDED.with(
        "Rate exceeded for shard shardId-%012d in stream %s."
            .formatted(shard, stream.name().underAccount()));
  }
}
