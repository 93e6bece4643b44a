package io.tern.command.stream;

import io.grpc.StatusRuntimeException;
import io.tern.proto.kinesis.GetRecordsRequest;
import io.tern.proto.kinesis.GetRecordsResult;
import io.tern.proto.kinesis.GetShardIteratorRequest;
import io.tern.proto.kinesis.Shard;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.Session;

/** Reads one shard from a starting position on. For {@link StreamTail}. */
final class ShardCursor {
  static final String LATEST = "LATEST";
  static final String OLDEST = "TRIM_HORIZON";

  private final Session session;
  private final Shard shard;

  /** Gives a new iterator for the present position. */
  private final GetShardIteratorRequest.Builder position;

  private String iterator = "";

  ShardCursor(Session session, Shard shard, GetShardIteratorRequest start) {
    this.session = session;
    this.shard = shard;
    this.position = start.toBuilder().setShardId(shard.getShardId());
  }

  Shard shard() {
    return shard;
  }

  /** Gets an iterator now, which fixes the position LATEST. */
  void open() {
    iterator =
        Retries.call(() -> session.kinesis().getShardIterator(position.build())).getShardIterator();
  }

  GetRecordsResult read(int limit) {
    if (iterator.isEmpty()) {
      open();
    }
    GetRecordsResult page;
    try {
      page = getRecords(limit);
    } catch (StatusRuntimeException refusal) {
      // An iterator expires while the output is blocked. A new one for LATEST would skip records.
      if (!Failures.code(refusal).orElse("").equals("ExpiredIteratorException")
          || position.getShardIteratorType().equals(LATEST)) {
        throw refusal;
      }
      open();
      page = getRecords(limit);
    }
    iterator = page.getNextShardIterator();
    if (page.getRecordsCount() > 0) {
      position
          .clearTimestamp()
          .setShardIteratorType("AFTER_SEQUENCE_NUMBER")
          .setStartingSequenceNumber(page.getRecordsList().getLast().getSequenceNumber());
    }
    return page;
  }

  private GetRecordsResult getRecords(int limit) {
    GetRecordsRequest request =
        GetRecordsRequest.newBuilder().setShardIterator(iterator).setLimit(limit).build();
    return Retries.call(() -> session.kinesis().getRecords(request));
  }
}
