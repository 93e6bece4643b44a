package io.tern.node.streams;

import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.service.NodeContext;
import io.tern.proto.streams.ConsumerPosition;
import io.tern.proto.streams.NumberRange;
import io.tern.proto.streams.ShardDefinition;
import io.tern.proto.streams.ShardUsage;
import io.tern.proto.streams.UsageRequest;
import io.tern.proto.streams.UsageResult;
import io.tern.state.PartitionId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Asks the leaders of partitions how much streams store. For the console and the command. */
public final class StreamUsage {
  static final LeaderCall<UsageRequest, UsageResult> CALL =
      LeaderCall.of(
          "kinesis.usage",
          Codec.of(UsageRequest.parser()),
          Codec.of(UsageResult.parser()),
          (term, request, _) -> term.leaderTask(UsageTask.class).answer(request));

  private final Map<PartitionId, UsageResult> answers;

  private StreamUsage(Map<PartitionId, UsageResult> answers) {
    this.answers = answers;
  }

  /** The sizes of these streams. A leader that does not answer in time is left out. */
  public static CompletableFuture<StreamUsage> ofStreams(
      NodeContext node, List<KinesisStream> streams) {
    return collect(node, streams, false);
  }

  /** The same for one stream and each of its shards. */
  public static CompletableFuture<StreamUsage> ofShards(NodeContext node, KinesisStream stream) {
    return collect(node, List.of(stream), true);
  }

  private static CompletableFuture<StreamUsage> collect(
      NodeContext node, List<KinesisStream> streams, boolean byShard) {
    UsageRequest request =
        UsageRequest.newBuilder()
            .addAllStreams(streams.stream().map(KinesisStream::id).toList())
            .setByShard(byShard)
            .build();
    Stream<PartitionId> homes = streams.stream().flatMap(stream -> stream.partitions().stream());
    return node.askLeaders(homes, CALL, request, StreamStatsLimits.WAIT_MILLIS)
        .thenApply(StreamUsage::new);
  }

  /** What one replica of each shard stores; empty if a partition has not answered. */
  public OptionalLong storedBytes(KinesisStream stream) {
    long bytes = 0;
    for (PartitionId partition : stream.partitions()) {
      UsageResult answer = answers.get(partition);
      if (answer == null) {
        return OptionalLong.empty();
      }
      bytes += answer.getStoredBytesOrDefault(stream.id(), 0);
    }
    return OptionalLong.of(bytes);
  }

  /** By index, the shards of the stream whose partitions have answered. */
  public Map<Integer, ShardUsage> shards(KinesisStream stream) {
    Map<Integer, ShardUsage> shards = new HashMap<>();
    for (ShardDefinition shard : stream.definition().getShardsList()) {
      if (answers.containsKey(new PartitionId(shard.getPartition()))) {
        shards.put(shard.getIndex(), ShardUsage.getDefaultInstance());
      }
    }
    answers
        .values()
        .forEach(
            answer -> answer.getShardsList().forEach(shard -> shards.put(shard.getShard(), shard)));
    return shards;
  }

  /** How far the shards have been sent to registered consumers, as far as their leaders know. */
  public List<ConsumerPosition> consumers() {
    return answers.values().stream().flatMap(answer -> answer.getConsumersList().stream()).toList();
  }

  /** How many of a shard's records have this number or a higher one. */
  public static long recordsFrom(long number, List<NumberRange> stored) {
    return stored.stream()
        .mapToLong(range -> Math.max(0, range.getEnd() - Math.max(range.getFirst(), number)))
        .sum();
  }
}
