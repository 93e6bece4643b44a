package io.tern.chaos.history;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the cluster answered to a {@link Call} that ended OK. */
public sealed interface Answer {
  /** Nothing to tell, or nothing known. */
  record Nothing() implements Answer {}

  /**
   * To a send or a publish.
   *
   * @param md5 of the body; null for a publish, which has none
   * @param sequenceNumber of FIFO queues and topics
   */
  record Stored(String messageId, @Nullable String md5, @Nullable String sequenceNumber)
      implements Answer {}

  record Received(List<Delivery> deliveries) implements Answer {}

  record Value(@Nullable String value) implements Answer {}

  record Written(String shard, String sequenceNumber) implements Answer {}

  /**
   * One page of a shard.
   *
   * @param caughtUp whether the shard had no further record
   * @param children the id of each child with those of its parents; empty unless the shard has
   *     ended
   */
  record Records(List<StreamRecord> records, boolean caughtUp, Map<String, List<String>> children)
      implements Answer {

    public boolean endsShard() {
      return !children.isEmpty();
    }
  }

  record Shards(List<ListedShard> shards) implements Answer {}

  /** A lease that does not exist has counter zero and no owner. */
  record Lease(long counter, @Nullable String owner) implements Answer {}
}
