package io.tern.node.streams;

import io.tern.node.shards.ShardKey;
import io.tern.proto.streams.Chunk;
import io.tern.proto.streams.ShardDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A chunk on its way to a shard.
 *
 * @param places where its records stand in the request
 */
record PackedChunk(ShardDefinition shard, Chunk chunk, List<Integer> places) {

  /**
   * Assigns some records of a request to the open shards, and packs them in their order.
   *
   * @return the chunks for each partition
   */
  static Map<Integer, List<PackedChunk>> pack(
      Chunks chunks, KinesisStream stream, List<NewRecord> records, List<Integer> places) {
    Map<Integer, List<Integer>> byShard = new HashMap<>();
    for (Integer place : places) {
      byShard
          .computeIfAbsent(stream.placeOf(records.get(place).hash()), _ -> new ArrayList<>())
          .add(place);
    }
    Map<Integer, List<PackedChunk>> byPartition = new HashMap<>();
    byShard.forEach((open, ofShard) -> {
      ShardDefinition shard = stream.openShards().get(open);
      ShardKey key = new ShardKey(stream.id(), shard.getIndex());
      List<PackedChunk> packed =
          byPartition.computeIfAbsent(shard.getPartition(), _ -> new ArrayList<>());
      for (int from = 0; from < ofShard.size(); ) {
        List<Integer> part = nextChunk(records, ofShard, from);
        List<NewRecord> content = new ArrayList<>(part.size());
        part.forEach(place -> content.add(records.get(place)));
        packed.add(new PackedChunk(shard, chunks.pack(key, content), part));
        from += part.size();
      }
    });
    return byPartition;
  }

  private static List<Integer> nextChunk(List<NewRecord> records, List<Integer> places, int from) {
    int bytes = Chunks.bytes(records.get(places.get(from)));
    int end = from + 1;
    for (; end < places.size(); end++) {
      bytes += Chunks.bytes(records.get(places.get(end)));
      if (bytes > StreamLimits.CHUNK_BYTES) {
        break;
      }
    }
    return places.subList(from, end);
  }

  int bytes() {
    return chunk.getContent().size();
  }
}
