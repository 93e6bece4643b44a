package io.tern.node.kinesis;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.proto.kinesis.ShardFilter;
import io.tern.proto.streams.ShardDefinition;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The filters of ListShards, on a stream that was resharded at the times 200 and 300. */
class ShardFiltersTest {
  /** Shard 1 is split into 2 and 3; then 0 and 2 are merged into 4. */
  private static final List<ShardDefinition> SHARDS =
      List.of(
          shard(0, 100, 300),
          shard(1, 100, 200),
          shard(2, 200, 300, 1),
          shard(3, 200, 0, 1),
          shard(4, 300, 0, 0, 2));

  private static ShardDefinition shard(int index, long created, long closed, Integer... parents) {
    return ShardDefinition.newBuilder()
        .setIndex(index)
        .setCreatedMillis(created)
        .setClosedMillis(closed)
        .addAllParents(List.of(parents))
        .build();
  }

  @ParameterizedTest
  @CsvSource({
    "FROM_TRIM_HORIZON, 0, 0, 01234",
    "FROM_TRIM_HORIZON, 0, 250, 0234",
    "AT_TRIM_HORIZON, 0, 0, 01",
    "AT_TRIM_HORIZON, 0, 250, 023",
    "AT_TRIM_HORIZON, 0, 301, 34",
    "AT_LATEST, 0, 0, 34",
    "AT_TIMESTAMP, 50, 0, 01",
    "AT_TIMESTAMP, 200, 0, 01",
    "AT_TIMESTAMP, 201, 0, 023",
    "AT_TIMESTAMP, 50, 250, 023",
    "AT_TIMESTAMP, 999, 0, 34",
    "FROM_TIMESTAMP, 250, 0, 0234",
    "FROM_TIMESTAMP, 50, 301, 34"
  })
  void eachFilterChoosesItsShards(String type, long millis, long horizonMillis, String indexes) {
    List<ShardDefinition> listed =
        SHARDS.stream()
            .filter(
                shard -> shard.getClosedMillis() == 0 || shard.getClosedMillis() >= horizonMillis)
            .toList();
    ShardFilter filter = ShardFilter.newBuilder().setType(type).setTimestamp(millis).build();

    assertThat(
            ShardFilters.select(listed, filter, -1).stream()
                .map(shard -> Integer.toString(shard.getIndex()))
                .collect(Collectors.joining()))
        .isEqualTo(indexes);
  }
}
