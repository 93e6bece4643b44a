package io.tern.node.streams;

import io.tern.node.shards.ShardKey;
import io.tern.proto.streams.ShardDefinition;
import io.tern.proto.streams.ShardState;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the shards under sustained load, from one sample of their ends to the next. */
final class HotShards {
  private Map<ShardKey, Sample> samples = Map.of();

  /**
   * @param hot for how many periods in a row the shard has been hot
   */
  private record Sample(ShardState state, long nanos, int hot) {
    Sample next(ShardState now, long nowNanos) {
      double seconds = (nowNanos - nanos) / 1e9;
      boolean isHot =
          now.getStoredBytes() - state.getStoredBytes() > ThroughputLimits.HOT_BYTES * seconds
              || now.getNextNumber() - state.getNextNumber()
                  > ThroughputLimits.HOT_RECORDS * seconds;
      return new Sample(now, nowNanos, isHot ? hot + 1 : 0);
    }
  }

  /** Takes a sample, and returns the shards that have been hot for long enough. */
  synchronized List<ShardKey> sample(Collection<ShardState> shards, long nowNanos) {
    Map<ShardKey, Sample> next = new HashMap<>();
    List<ShardKey> hot = new ArrayList<>();
    for (ShardState state : shards) {
      ShardKey key = ShardKey.of(state);
      Sample last = samples.get(key);
      Sample sample = last == null ? new Sample(state, nowNanos, 0) : last.next(state, nowNanos);
      next.put(key, sample);
      if (sample.hot() >= ThroughputLimits.HOT_SAMPLES) {
        hot.add(key);
      }
    }
    samples = next;
    return hot;
  }

  /**
   * Plans to halve these open shards, as far as they are wide enough.
   *
   * @param room how many more open shards the stream may get
   */
  static void split(Lineage lineage, List<ShardDefinition> hot, int room) {
    BigInteger narrowest = HashKey.COUNT.divide(BigInteger.valueOf(ThroughputLimits.GROWN_SHARDS));
    int left = room;
    for (ShardDefinition shard : hot) {
      BigInteger first = Lineage.first(shard);
      BigInteger half = Lineage.last(shard).subtract(first).add(BigInteger.ONE).shiftRight(1);
      if (left > 0 && half.compareTo(narrowest) >= 0) {
        lineage.split(shard, first.add(half));
        left--;
      }
    }
  }
}
