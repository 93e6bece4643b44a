package io.tern.node.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.proto.streams.ShardState;
import io.tern.proto.streams.StreamDefinition;
import io.tern.proto.streams.StreamState;
import io.tern.state.catalogue.ResourceDefinition;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A rescue names the streams that are ahead of its catalogue, with the size of the loss. */
class RescuedStreamsTest {
  private static final StreamState SPLIT =
      StreamState.newBuilder().setId(7).setVersion(2).setName("s").build();
  private static final List<ShardState> SHARDS =
      List.of(
          ShardState.newBuilder().setStoredBytes(100).build(),
          ShardState.newBuilder().setShard(1).setStoredBytes(20).build());

  private static String loss(long id, long version, int nextShard) {
    StreamDefinition known =
        StreamDefinition.newBuilder().setId(id).setVersion(version).setNextShard(nextShard).build();
    return RescuedStreams.loss(
            SPLIT,
            SHARDS,
            new ResourceDefinition(StreamName.of(SPLIT).key(), 1, KinesisStream.attributes(known)))
        .orElse("");
  }

  @Test
  void onlyWhatTheCatalogueLacksIsLost() {
    assertThat(loss(7, 2, 3)).isEmpty();
    assertThat(loss(7, 1, 1)).contains("resharding").endsWith(": 20");
    assertThat(loss(6, 9, 3)).contains("not defined").endsWith(": 120");
    assertThat(RescuedStreams.loss(SPLIT, SHARDS, null)).contains(loss(6, 9, 3));
  }
}
