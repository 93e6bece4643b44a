package io.tern.node.kinesis;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.streams.AccountQuota;
import io.tern.node.streams.KinesisError;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.Lineage;
import io.tern.node.streams.StreamName;
import io.tern.node.streams.Streams;
import io.tern.node.streams.UniformScaling;
import io.tern.proto.kinesis.MergeShardsRequest;
import io.tern.proto.kinesis.NoResult;
import io.tern.proto.kinesis.SplitShardRequest;
import io.tern.proto.kinesis.UpdateShardCountRequest;
import io.tern.proto.kinesis.UpdateShardCountResult;
import io.tern.proto.streams.ShardDefinition;
import java.math.BigInteger;
import java.util.concurrent.CompletableFuture;

/** SplitShard, MergeShards and UpdateShardCount. */
final class ReshardApi {
  private final Streams streams;

  ReshardApi(Streams streams) {
    this.streams = streams;
  }

  void addTo(OperationHandlers handlers) {
    handlers.add("SplitShard", SplitShardRequest.class, this::split);
    handlers.add("MergeShards", MergeShardsRequest.class, this::merge);
    handlers.add("UpdateShardCount", UpdateShardCountRequest.class, this::updateCount);
  }

  private CompletableFuture<NoResult> split(Caller caller, SplitShardRequest request) {
    StreamName name = StreamNames.of(caller, request.getStreamName(), request.getStreamArn());
    int index = ShardIds.parse(request.getShardToSplit(), name);
    BigInteger at = new BigInteger(request.getNewStartingHashKey());
    return StreamApi.edit(
        streams,
        caller,
        name,
        (current, next) -> {
          requireProvisioned(current);
          ShardDefinition parent = openShard(current, index);
          AccountQuota.of(streams.directory(), name).checkShards(current.openShards().size(), 1);
          BigInteger first = Lineage.first(parent);
          BigInteger last = Lineage.last(parent);
          if (at.compareTo(first.add(BigInteger.ONE)) <= 0 || at.compareTo(last) >= 0) {
            throw KinesisError.INVALID_ARGUMENT.with(
                ("NewStartingHashKey %s used in SplitShard() on shard %s in stream %s is not both"
                        + " greater than one plus the shard's StartingHashKey %s and less than the"
                        + " shard's EndingHashKey %s.")
                    .formatted(at, ShardIds.of(index), name.underAccount(), first, last));
          }
          streams.edits().lineage(next).split(parent, at);
        });
  }

  private CompletableFuture<NoResult> merge(Caller caller, MergeShardsRequest request) {
    StreamName name = StreamNames.of(caller, request.getStreamName(), request.getStreamArn());
    int lowerIndex = ShardIds.parse(request.getShardToMerge(), name);
    int upperIndex = ShardIds.parse(request.getAdjacentShardToMerge(), name);
    return StreamApi.edit(
        streams,
        caller,
        name,
        (current, next) -> {
          requireProvisioned(current);
          ShardDefinition lower = openShard(current, lowerIndex);
          ShardDefinition upper = openShard(current, upperIndex);
          if (!Lineage.last(lower).add(BigInteger.ONE).equals(Lineage.first(upper))) {
            throw KinesisError.INVALID_ARGUMENT.with(
                ("Shards %s and %s in stream %s are not an adjacent pair of shards eligible for"
                        + " merging")
                    .formatted(
                        ShardIds.of(lowerIndex), ShardIds.of(upperIndex), name.underAccount()));
          }
          streams.edits().lineage(next).merge(lower, upper);
        });
  }

  private CompletableFuture<UpdateShardCountResult> updateCount(
      Caller caller, UpdateShardCountRequest request) {
    StreamName name = StreamNames.of(caller, request.getStreamName(), request.getStreamArn());
    int target = request.getTargetShardCount();
    return streams
        .edits()
        .edit(
            name,
            caller.home(),
            (current, next) -> {
              requireProvisioned(current);
              int open = current.openShards().size();
              if (target > 2 * open || 2 * target < open) {
                throw KinesisError.INVALID_ARGUMENT.with(
                    ("UpdateShardCount cannot scale %s your current open shard count. Current open"
                            + " shard count: %d Target shard count: %d")
                        .formatted(
                            target > open ? "up over double" : "down below half", open, target));
              }
              AccountQuota.of(streams.directory(), name).checkShards(open, target - open);
              UniformScaling.plan(streams.edits().lineage(next), current.openShards(), target);
            })
        .thenApply(before ->
            UpdateShardCountResult.newBuilder()
                .setStreamName(name.name())
                .setStreamArn(name.arn())
                .setCurrentShardCount(before.openShards().size())
                .setTargetShardCount(target)
                .build());
  }

  private static void requireProvisioned(KinesisStream stream) {
    if (stream.definition().getOnDemand()) {
      throw KinesisError.VALIDATION.with(
          "Request is invalid. Stream " + stream.name().underAccount() + " is in On-Demand mode.");
    }
  }

  private static ShardDefinition openShard(KinesisStream stream, int index) {
    String id = ShardIds.of(index);
    ShardDefinition shard =
        stream.shard(index).orElseThrow(() -> ShardIds.couldNotFind(id, stream.name()));
    if (!KinesisStream.isOpen(shard)) {
      throw KinesisError.INVALID_ARGUMENT.with(
          ("Shard %s in stream %s has already been merged or split, and thus is not eligible for"
                  + " merging or splitting.")
              .formatted(id, stream.name().underAccount()));
    }
    return shard;
  }
}
