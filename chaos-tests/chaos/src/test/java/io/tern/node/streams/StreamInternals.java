package io.tern.node.streams;

import io.tern.proto.streams.ReadRequest;
import io.tern.proto.streams.ReadResult;
import io.tern.proto.streams.StreamDefinition;
import io.tern.state.Command;
import io.tern.state.PartitionId;
import io.tern.state.TopicDefinitionCommand.PutResource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Opens to the simulator those steps of streams that are private to their package. */
public record StreamInternals(
    StreamDirectory directory, StreamCommands commands, StreamEdits edits, Executor home) {

  /** The command that creates a stream with exactly this definition, including its id. */
  public static Command creation(StreamName name, StreamDefinition definition) {
    return new PutResource(name.key(), 0, KinesisStream.attributes(definition));
  }

  public static RecordPage page(Chunks chunks, ReadRequest request, ReadResult result) {
    return RecordPage.of(chunks, request, result);
  }

  /** Sends the stream's newest version to a partition that is behind. */
  public CompletableFuture<Void> sync(KinesisStream stream, PartitionId partition) {
    return directory
        .refresh(stream, home)
        .thenCompose(newest -> commands.sync(newest, partition, home));
  }

  /** Finishes the change that is under way, and returns the newest revision. */
  public CompletableFuture<KinesisStream> settled(KinesisStream stream) {
    return edits.settled(stream, home);
  }
}
