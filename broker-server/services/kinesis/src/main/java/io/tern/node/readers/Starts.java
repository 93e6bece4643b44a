package io.tern.node.readers;

import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.StreamDirectory;
import io.tern.proto.readers.ReaderStart;
import io.tern.proto.streams.Position;
import java.util.Optional;

/** Which stream and shards a reader reads, and from where. */
final class Starts {
  private Starts() {}

  /** Empty if the stream does not exist, or is a later one that the reader does not follow. */
  static Optional<KinesisStream> source(StreamDirectory directory, Reader reader) {
    return directory
        .known(reader.stream())
        .filter(stream -> reader.followsName() || isFor(reader.start(), stream));
  }

  /**
   * Empty if the shard was closed before the reader began. The number is zero if the reader begins
   * at whichever record is the oldest, so that earlier ones are not lost to it.
   */
  static Optional<Position> in(Reader reader, KinesisStream stream, int shard) {
    ReaderStart start =
        isFor(reader.start(), stream) ? reader.start() : ReaderStart.getDefaultInstance();
    boolean isOwedAll =
        reader.deletesDelivered() || start.getNextShard() > 0 || !isFor(reader.start(), stream);
    return shard < start.getNextShard() && !start.containsNumbers(shard)
        ? Optional.empty()
        : Optional.of(
            Position.newBuilder()
                .setNumber(Math.max(isOwedAll ? 1 : 0, start.getNumbersOrDefault(shard, 0)))
                .setFromMillis(start.getFromMillis())
                .build());
  }

  private static boolean isFor(ReaderStart start, KinesisStream stream) {
    return start.getStream() == 0 || start.getStream() == stream.id();
  }
}
