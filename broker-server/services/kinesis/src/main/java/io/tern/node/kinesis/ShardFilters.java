package io.tern.node.kinesis;

import io.tern.node.streams.KinesisError;
import io.tern.node.streams.KinesisStream;
import io.tern.proto.kinesis.ShardFilter;
import io.tern.proto.streams.ShardDefinition;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Chooses the shards that ListShards and DescribeStream show. */
final class ShardFilters {
  static final ShardFilter UNEXPIRED =
      ShardFilter.newBuilder().setType("FROM_TRIM_HORIZON").build();

  private ShardFilters() {}

  /** Refuses a filter whose members do not fit its type. */
  static void check(ShardFilter filter) {
    checkMember(filter, "ShardId", filter.hasShardId(), filter.getType().equals("AFTER_SHARD_ID"));
    checkMember(filter, "Timestamp", filter.hasTimestamp(), filter.getType().endsWith("TIMESTAMP"));
  }

  private static void checkMember(
      ShardFilter filter, String member, boolean isGiven, boolean isNeeded) {
    if (isGiven != isNeeded) {
      throw KinesisError.INVALID_ARGUMENT.with(
          "%s %s be provided with ShardFilter type %s."
              .formatted(member, isNeeded ? "must" : "cannot", filter.getType()));
    }
  }

  /**
   * The shards of a filter, by index. Those that were open at one time cover every hash key once.
   *
   * @param all by index
   * @param after only shards with a higher index are wanted
   */
  static List<ShardDefinition> select(List<ShardDefinition> all, ShardFilter filter, int after) {
    long millis = filter.getType().endsWith("TIMESTAMP") ? filter.getTimestamp() : 0;
    Set<Integer> listed = all.stream().map(ShardDefinition::getIndex).collect(Collectors.toSet());
    Predicate<ShardDefinition> wanted =
        switch (filter.getType()) {
          case "AT_LATEST" -> KinesisStream::isOpen;
          case "AT_TIMESTAMP", "AT_TRIM_HORIZON" ->
              shard ->
                  (Collections.disjoint(listed, shard.getParentsList())
                          || shard.getCreatedMillis() < millis)
                      && lastsUntil(shard, millis);
          default -> shard -> lastsUntil(shard, millis);
        };
    return all.stream().filter(shard -> shard.getIndex() > after).filter(wanted).toList();
  }

  private static boolean lastsUntil(ShardDefinition shard, long millis) {
    return KinesisStream.isOpen(shard) || shard.getClosedMillis() >= millis;
  }
}
