package io.tern.node.streams;

import com.google.protobuf.Empty;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderTask;
import io.tern.node.service.NodeContext;
import io.tern.node.shards.ShardKey;
import io.tern.node.shards.Shards;
import io.tern.proto.streams.ExpiredShards;
import io.tern.proto.streams.StreamState;
import io.tern.state.PartitionId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Removes closed shards from their streams, at the catalogue's leader. Each shard's own partition
 * decides when it has expired, so no wall clock takes part.
 */
final class ShardExpiry implements LeaderTask {
  private final NodeContext node;
  private final StreamDirectory directory;
  private final StreamEdits edits;
  private CompletableFuture<?> afterAdvance = CompletableFuture.completedFuture(null);

  ShardExpiry(Streams streams) {
    this.node = streams.node();
    this.directory = streams.directory();
    this.edits = streams.edits();
  }

  static LeaderCall<Empty, ExpiredShards> call(StreamDirectory directory) {
    return LeaderCall.of(
        "kinesis.expired-shards",
        Codec.of(Empty.parser()),
        Codec.of(ExpiredShards.parser()),
        (term, _, _) ->
            CompletableFuture.completedFuture(
                expired(term.leaderTask(ShardLeader.class), directory)));
  }

  private static ExpiredShards expired(ShardLeader leader, StreamDirectory directory) {
    ExpiredShards.Builder expired = ExpiredShards.newBuilder();
    Set<ShardKey> unfinished = null;
    for (StreamState state : leader.streams().values()) {
      int below = Shards.expiredParentsBelow(state, leader.clockMillis());
      KinesisStream stream = directory.known(StreamName.of(state)).orElse(null);
      if (stream == null
          || stream.id() != state.getId()
          || stream.definition().getVersion() != state.getVersion()) {
        continue;
      }
      for (Map.Entry<Integer, Integer> closed : stream.firstChildren().entrySet()) {
        if (closed.getValue() < below) {
          unfinished = unfinished == null ? leader.unfinished() : unfinished;
          below =
              unfinished.contains(new ShardKey(stream.id(), closed.getKey()))
                  ? closed.getValue()
                  : below;
          expired.putParentsBelow(stream.id(), below);
        }
      }
    }
    return expired.build();
  }

  CompletableFuture<?> round() {
    Map<Integer, CompletableFuture<ExpiredShards>> answers = new HashMap<>();
    List<CompletableFuture<?>> removals = new ArrayList<>();
    for (KinesisStream stream : directory.all()) {
      Map<Integer, Integer> children = stream.firstChildren();
      if (children.isEmpty()) {
        continue;
      }
      // Shards go in the order in which they were closed, so no child goes before its parent.
      CompletableFuture<Integer> firstKept =
          CompletableFuture.completedFuture(stream.definition().getNextShard());
      for (Map.Entry<Integer, Integer> closed : children.entrySet()) {
        int child = closed.getValue();
        firstKept =
            firstKept.thenCombine(
                answers.computeIfAbsent(
                    stream.shard(closed.getKey()).orElseThrow().getPartition(), this::ask),
                (kept, answer) ->
                    child < answer.getParentsBelowOrDefault(stream.id(), 0)
                        ? kept
                        : Math.min(kept, child));
      }
      removals.add(
          firstKept.thenComposeAsync(
              kept -> {
                children.values().removeIf(child -> child >= kept);
                return remove(stream, children.keySet());
              },
              node.timer()));
    }
    return CompletableFuture.allOf(removals.toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<ExpiredShards> ask(int partition) {
    return node.router()
        .ask(new PartitionId(partition), call(directory), Empty.getDefaultInstance());
  }

  private CompletableFuture<KinesisStream> remove(KinesisStream stream, Set<Integer> expired) {
    if (expired.isEmpty()) {
      return CompletableFuture.completedFuture(stream);
    }
    return edits.edit(
        stream.name(),
        node.timer(),
        (current, next) -> {
          if (current.id() == stream.id()) {
            next.clearShards();
            current.definition().getShardsList().stream()
                .filter(shard -> !expired.contains(shard.getIndex()))
                .forEach(next::addShards);
          }
        });
  }

  @Override
  public void clockAdvanced() {
    afterAdvance = round();
  }

  @Override
  public long dueInMillis() {
    return afterAdvance.isDone() ? NEVER : 0;
  }
}
