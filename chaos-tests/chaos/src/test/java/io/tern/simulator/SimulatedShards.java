package io.tern.simulator;

import com.google.protobuf.ByteString;
import io.tern.node.shards.ShardChange;
import io.tern.node.shards.ShardKey;
import io.tern.node.shards.ShardReader;
import io.tern.proto.streams.Frames;
import io.tern.proto.streams.ReadRequest;
import io.tern.proto.streams.ReadResult;
import io.tern.proto.streams.ShardState;
import io.tern.proto.streams.StreamState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What one replica's disk holds of streams: their states, and the frames of each shard. */
final class SimulatedShards {
  /** So that longer reads take several pages. */
  private static final int FRAMES_PER_READ = 4;

  private final Map<Long, StreamState> streams = new HashMap<>();
  private final Map<ShardKey, ShardState> shards = new HashMap<>();
  private final Map<ShardKey, List<ShardChange.FrameAppended>> frames = new HashMap<>();

  void copyTo(SimulatedShards copy) {
    copy.streams.putAll(streams);
    copy.shards.putAll(shards);
    frames.forEach((shard, kept) -> copy.frames.put(shard, new ArrayList<>(kept)));
  }

  /** Nothing is deleted, and nothing expires, in a simulation. */
  void write(ShardChange change) {
    if (change instanceof ShardChange.StreamSynced(StreamState state)) {
      streams.put(state.getId(), state);
    } else if (change instanceof ShardChange.ShardChanged(ShardState state)) {
      shards.put(ShardKey.of(state), state);
    } else if (change instanceof ShardChange.FrameAppended appended) {
      frames.computeIfAbsent(appended.shard(), _ -> new ArrayList<>()).add(appended);
    }
  }

  ReadResult read(ReadRequest request) {
    ShardKey shard = new ShardKey(request.getStream(), request.getShard());
    ReadResult.Builder result =
        ShardReader.withoutFrames(request, streams.get(shard.stream()), shards.get(shard));
    if (result.getBehind() || result.getAtEnd()) {
      return result.build();
    }
    List<ShardChange.FrameAppended> unread =
        frames.getOrDefault(shard, List.of()).stream()
            .filter(each -> each.frame().endNumber() > request.getPosition().getNumber())
            .toList();
    unread.stream()
        .limit(FRAMES_PER_READ)
        .forEach(each ->
            result.addFrames(
                Frames.newBuilder()
                    .setSegment(each.segment())
                    .setOffset(each.offset())
                    .setContent(
                        ByteString.copyFrom(each.frame().header())
                            .concat(ByteString.copyFrom(each.frame().content().duplicate())))));
    return result.setAtEnd(unread.size() <= FRAMES_PER_READ).build();
  }
}
