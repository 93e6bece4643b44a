package io.tern.command.stream;

import io.tern.command.output.ItemStream;
import io.tern.command.output.Value;
import io.tern.definitions.setup.RemoteStream;
import io.tern.definitions.setup.StreamLimits;
import io.tern.proto.kinesis.GetRecordsResult;
import io.tern.proto.kinesis.GetShardIteratorRequest;
import io.tern.proto.kinesis.Shard;
import io.tern.proto.kinesis.StreamRecord;
import io.tern.support.Pause;
import io.tern.support.Printable;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Reads all shards of a stream in turn and prints their records. A shard is read only after its
 * parents have ended, so the records of each key come in order.
 */
final class StreamTail {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private final RemoteStream stream;
  private final ItemStream output;
  private final long mostRecords;

  /** The shards that have not been read to their end, by id. */
  private final Map<String, ShardCursor> unfinished = new LinkedHashMap<>();

  /** Those of them that are read no further, because the stream is not followed. */
  private final Set<String> stopped = new HashSet<>();

  /** Ids have a fixed width and grow, so every later shard has a greater one. */
  private String newestShard = "";

  private long printed;

  StreamTail(RemoteStream stream, ItemStream output, long mostRecords) {
    this.stream = stream;
    this.output = output;
    this.mostRecords = mostRecords;
  }

  long printed() {
    return printed;
  }

  /**
   * Prints records until there are enough.
   *
   * @param follow false stops each open shard at its newest record
   */
  void run(GetShardIteratorRequest start, boolean follow) throws IOException {
    addNewShards(start);
    if (start.getShardIteratorType().equals(ShardCursor.LATEST)) {
      unfinished.values().removeIf(cursor -> isClosed(cursor.shard()));
      unfinished.values().forEach(ShardCursor::open);
    }
    for (List<ShardCursor> ready = ready(); !ready.isEmpty(); ready = ready()) {
      boolean hasMore = false;
      for (ShardCursor cursor : ready) {
        hasMore |= read(cursor, follow);
        if (printed == mostRecords) {
          return;
        }
      }
      if (follow && !hasMore) {
        Pause.forMillis(StreamLimits.POLL_MILLIS);
      }
    }
  }

  private List<ShardCursor> ready() {
    return unfinished.values().stream()
        .filter(cursor -> !stopped.contains(cursor.shard().getShardId()))
        .filter(cursor -> !unfinished.containsKey(cursor.shard().getParentShardId()))
        .filter(cursor -> !unfinished.containsKey(cursor.shard().getAdjacentParentShardId()))
        .toList();
  }

  /** Prints one page, and returns whether more can be read at once. */
  private boolean read(ShardCursor cursor, boolean follow) throws IOException {
    String id = cursor.shard().getShardId();
    GetRecordsResult page =
        cursor.read((int) Math.min(StreamLimits.READ_RECORDS, mostRecords - printed));
    for (StreamRecord record : page.getRecordsList()) {
      print(id, record);
    }
    if (!page.hasNextShardIterator()) {
      unfinished.remove(id);
      // The list also has a merged child's other parent, which may be new as well.
      if (page.getChildShardsList().stream().anyMatch(child -> isNew(child.getShardId()))) {
        addNewShards(
            GetShardIteratorRequest.newBuilder()
                .setStreamName(stream.name())
                .setShardIteratorType(ShardCursor.OLDEST)
                .build());
      }
      return true;
    }
    boolean hasMore = page.getMillisBehindLatest() > 0 || isClosed(cursor.shard());
    if (!hasMore && !follow) {
      stopped.add(id);
    }
    return hasMore;
  }

  private void addNewShards(GetShardIteratorRequest start) {
    for (Shard shard : Retries.call(stream::shards)) {
      if (isNew(shard.getShardId())) {
        newestShard = shard.getShardId();
        unfinished.put(newestShard, new ShardCursor(stream.session(), shard, start));
      }
    }
  }

  private boolean isNew(String shardId) {
    return shardId.compareTo(newestShard) > 0;
  }

  private static boolean isClosed(Shard shard) {
    return shard.getSequenceNumberRange().hasEndingSequenceNumber();
  }

  private void print(String shardId, StreamRecord record) throws IOException {
    String arrived = TIME.format(Instant.ofEpochMilli(record.getApproximateArrivalTimestamp()));
    boolean isText = record.getData().isValidUtf8();
    String data =
        isText
            ? record.getData().toStringUtf8()
            : Base64.getEncoder().encodeToString(record.getData().toByteArray());
    String key = record.hasPartitionKey() ? record.getPartitionKey() : "-";
    output.item(
        List.of(
            Printable.cell(
                String.join("  ", arrived, shardId, key, isText ? data : "base64:" + data))),
        Value.fields()
            .with("shardId", shardId)
            .with("sequenceNumber", record.getSequenceNumber())
            .with("arrived", arrived)
            .withIf(record.hasPartitionKey(), "partitionKey", key)
            .with(isText ? "data" : "dataBase64", data));
    printed++;
  }
}
