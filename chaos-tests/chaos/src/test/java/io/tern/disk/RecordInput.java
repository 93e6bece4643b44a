package io.tern.disk;

import io.tern.state.QueueId;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Entries of the log, and what is in a checkpoint: read whole, or refused as damaged. */
public final class RecordInput {
  private static final List<Consumer<byte[]>> READERS =
      List.of(
          CommandCodec::decodeEntry,
          CommandCodec::decodeCommand,
          bytes -> CheckpointManifest.parse(Path.of("checkpoint"), bytes),
          bytes -> MessageRowCodec.message(1, row(bytes)),
          bytes -> RowCodec.delivery(new QueueId(1), 1, row(bytes)),
          bytes -> RowCodec.send(1, row(bytes)),
          bytes -> RowCodec.outbox(row(bytes)),
          bytes -> RowCodec.definition(row(bytes)));

  private RecordInput() {}

  public static void read(byte[] input) {
    for (Consumer<byte[]> reader : READERS) {
      try {
        reader.accept(input);
      } catch (IllegalArgumentException
          | StorageFailure
          | DamagedCheckpoint
          | UnreadableBytes damaged) {
        // The node heals, or says so and ends.
      }
    }
  }

  private static ByteBuffer row(byte[] bytes) {
    return RowCodec.little(ByteBuffer.wrap(bytes));
  }
}
