package io.tern.node.streams;

import io.tern.proto.streams.StreamDefinition;
import io.tern.state.catalogue.ResourceDefinition;
import java.util.List;

/** Streams for tests that need no catalogue. */
public final class TestStreams {
  private TestStreams() {}

  /** A stream of one shard that was created at that time. */
  public static KinesisStream created(StreamName name, long nowMillis) {
    StreamDefinition.Builder stream = StreamDefinition.newBuilder().setId(7);
    new Lineage(stream, List.of(1), nowMillis).addFirstShards(1);
    return new KinesisStream(
        new ResourceDefinition(name.key(), 1, KinesisStream.attributes(stream.build())));
  }
}
