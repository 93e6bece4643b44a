package io.tern.node.streams;

import io.tern.node.partition.LeaderTerm;
import io.tern.node.shards.ShardKey;
import io.tern.proto.streams.StreamState;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** The rounds in which a data partition's leader splits the hot shards of on-demand streams. */
final class ShardGrowth {
  private final Streams streams;
  private final LeaderTerm term;
  private final HotShards hotShards = new HotShards();

  ShardGrowth(Streams streams, LeaderTerm term) {
    this.streams = streams;
    this.term = term;
  }

  CompletableFuture<?> round() {
    ShardLeader leader = term.leaderTask(ShardLeader.class);
    Map<Long, List<ShardKey>> hot =
        hotShards.sample(leader.shards().values(), streams.node().clock().monotonicNanos()).stream()
            .collect(Collectors.groupingBy(ShardKey::stream));
    // One stream after the other, so that each sees the quota that the last has left.
    CompletableFuture<?> all = CompletableFuture.completedFuture(null);
    for (Map.Entry<Long, List<ShardKey>> ofStream : hot.entrySet()) {
      StreamState state = leader.streams().get(ofStream.getKey());
      if (state != null) {
        all = all.exceptionally(_ -> null).thenCompose(_ -> grow(state, ofStream.getValue()));
      }
    }
    return all;
  }

  private CompletableFuture<KinesisStream> grow(StreamState state, List<ShardKey> hot) {
    StreamName name = StreamName.of(state);
    if (streams.directory().known(name).filter(known -> mayGrow(known, state)).isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    return streams
        .edits()
        .edit(
            name,
            streams.node().timer(),
            (current, next) -> {
              if (mayGrow(current, state)) {
                HotShards.split(
                    streams.edits().lineage(next),
                    current.openShards().stream()
                        .filter(shard -> hot.contains(new ShardKey(current.id(), shard.getIndex())))
                        .toList(),
                    AccountQuota.of(streams.directory(), name).room(current.openShards().size()));
              }
            });
  }

  private static boolean mayGrow(KinesisStream stream, StreamState state) {
    return stream.id() == state.getId() && stream.definition().getOnDemand();
  }
}
