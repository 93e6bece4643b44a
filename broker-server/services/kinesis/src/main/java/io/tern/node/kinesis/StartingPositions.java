package io.tern.node.kinesis;

import io.tern.node.config.WallClock;
import io.tern.node.streams.KinesisError;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.RecordReader;
import io.tern.node.streams.StreamLimits;
import io.tern.proto.kinesis.StartingPosition;
import io.tern.proto.streams.Position;
import io.tern.proto.streams.ShardDefinition;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Turns the starting position of GetShardIterator or SubscribeToShard into a place in a shard. */
record StartingPositions(RecordReader reader, WallClock clock) {
  private static final String AT_NUMBER = "AT_SEQUENCE_NUMBER";
  private static final String AFTER_NUMBER = "AFTER_SEQUENCE_NUMBER";
  private static final String AT_TIMESTAMP = "AT_TIMESTAMP";

  /**
   * The place. LATEST is fixed now, and not at the first read.
   *
   * @throws TernException if the members do not fit together, or not to this shard
   */
  CompletableFuture<Position> find(
      KinesisStream stream, ShardDefinition shard, StartingPosition start, Executor home) {
    String type = start.getType();
    boolean needsNumber = type.equals(AT_NUMBER) || type.equals(AFTER_NUMBER);
    if (needsNumber != start.hasSequenceNumber()) {
      throw KinesisError.INVALID_ARGUMENT.with(
          ("Must either specify (1) AT_SEQUENCE_NUMBER or AFTER_SEQUENCE_NUMBER and"
                  + " StartingSequenceNumber or (2) TRIM_HORIZON or LATEST and no"
                  + " StartingSequenceNumber. Request specified %s and %s StartingSequenceNumber.")
              .formatted(type, needsNumber ? "no" : "also a"));
    }
    Position.Builder position = Position.newBuilder();
    if (needsNumber) {
      // The shard's ending sequence number has the highest number, and nothing comes after it.
      SequenceNumber given = parse(stream, shard, start.getSequenceNumber());
      long number = Math.min(Long.MAX_VALUE - 1, given.number());
      position.setNumber(
          type.equals(AFTER_NUMBER) || given.isBetweenRecords() ? number + 1 : number);
    } else if (type.equals("LATEST") || (type.equals(AT_TIMESTAMP) && isJustAhead(start))) {
      return reader.end(stream, shard, home);
    } else if (type.equals(AT_TIMESTAMP)) {
      position.setFromMillis(Math.max(0, start.getTimestamp()));
    }
    return CompletableFuture.completedFuture(position.build());
  }

  /** Flink asks for the present by its own clock, and would fail if that were refused. */
  private boolean isJustAhead(StartingPosition start) {
    if (!start.hasTimestamp()) {
      throw KinesisError.INVALID_ARGUMENT.with(
          "Must specify timestampInMillis parameter for iterator of type AT_TIMESTAMP. Current"
              + " request has no timestamp parameter.");
    }
    long nowMillis = clock.wallMillis();
    if (start.getTimestamp() > nowMillis + StreamLimits.CLOCK_SKEW_MILLIS) {
      throw KinesisError.INVALID_ARGUMENT.with(
          ("The timestampInMillis parameter cannot be greater than the currentTimestampInMillis."
                  + " timestampInMillis: %d, currentTimestampInMillis: %d")
              .formatted(start.getTimestamp(), nowMillis));
    }
    return start.getTimestamp() > nowMillis;
  }

  private static SequenceNumber parse(KinesisStream stream, ShardDefinition shard, String text) {
    String id = ShardIds.of(shard.getIndex());
    String invalid =
        "StartingSequenceNumber %s used in GetShardIterator on shard %s in stream %s is invalid"
            .formatted(text, id, stream.name().underAccount());
    SequenceNumber parsed =
        SequenceNumber.parse(text)
            .or(() ->
                SequenceNumber.shardOfShort(text).stream()
                    .mapToObj(index -> new SequenceNumber(0, index, 0, 0))
                    .findFirst())
            .orElseThrow(() -> KinesisError.INVALID_ARGUMENT.with(invalid + "."));
    if (parsed.shard() != shard.getIndex()) {
      throw KinesisError.INVALID_ARGUMENT.with(
          "Invalid StartingSequenceNumber. It encodes %s, while it was used in a call to a shard with %s"
              .formatted(ShardIds.of(parsed.shard()), id));
    }
    if (parsed.epochSeconds() != shard.getEpochSeconds()) {
      throw KinesisError.INVALID_ARGUMENT.with(
          invalid + " because it did not come from this stream.");
    }
    return parsed;
  }
}
