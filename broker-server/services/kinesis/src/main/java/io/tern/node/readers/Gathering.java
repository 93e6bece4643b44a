package io.tern.node.readers;

import io.tern.node.streams.RecordPage;
import io.tern.node.streams.RecordReader;
import io.tern.node.streams.StoredRecord;
import io.tern.proto.readers.BatchRange;
import io.tern.proto.streams.Position;
import java.util.UUID;

/**
 * Finds where the next batch of a shard ends. It only counts records and keeps none, so a buffer of
 * any size and duration takes no memory.
 */
final class Gathering {
  private final BatchRange.Builder range = BatchRange.newBuilder();
  private Position start;
  private Position end;
  private boolean isFull;
  private boolean isCaughtUp;
  private boolean isShardOver;

  Gathering(Position from) {
    this.start = from;
    this.end = from;
  }

  /** At its first record. That is beyond where it began if records have been skipped. */
  Position start() {
    return isEmpty() ? end : start;
  }

  /** Where the next page begins. */
  Position end() {
    return end;
  }

  boolean isEmpty() {
    return range.getRecords() == 0;
  }

  /** The shard is closed, and has no record after these. */
  boolean isShardOver() {
    return isShardOver;
  }

  /** The next read. While the batch fills up, it waits briefly, so that new settings apply soon. */
  RecordReader.Amount amount(Buffering buffering, long ageMillis) {
    long leftMillis = isCaughtUp ? buffering.millis() - ageMillis : 0;
    return new RecordReader.Amount(
        Math.max(1, buffering.records() - range.getRecords()),
        ReaderLimits.PAGE_BYTES,
        isEmpty()
            ? ReaderLimits.IDLE_MILLIS
            : Math.clamp(leftMillis, 0, ReaderLimits.FILL_WAIT_MILLIS));
  }

  /** Takes as much of the page as fits. The numbers of a batch have no gap. */
  void add(RecordPage page, Buffering buffering) {
    for (StoredRecord record : page.records()) {
      long bytes = range.getBytes() + record.key().size() + record.data().size();
      if (isEmpty()) {
        start = end.toBuilder().setNumber(record.number()).build();
        range.setFirstMillis(record.arrivalMillis()).setFirstClockMillis(record.clockMillis());
      } else if (bytes > buffering.bytes()
          || range.getRecords() >= buffering.records()
          || record.number() != endNumber()) {
        cut();
        return;
      }
      range
          .setRecords(range.getRecords() + 1)
          .setBytes(bytes)
          .setLastMillis(record.arrivalMillis())
          .setLastClockMillis(record.clockMillis());
    }
    if (!isEmpty() && page.next().getNumber() != endNumber()) {
      cut();
      return;
    }
    end = page.next();
    isFull = range.getRecords() >= buffering.records() || range.getBytes() >= buffering.bytes();
    isCaughtUp = page.caughtUp();
    isShardOver = !page.children().isEmpty();
  }

  private long endNumber() {
    return start.getNumber() + range.getRecords();
  }

  private void cut() {
    end = end.toBuilder().setNumber(endNumber()).build();
    isFull = true;
  }

  /** A backlog fills the batch, however old its first record is. */
  boolean isDue(Buffering buffering, long ageMillis) {
    return !isEmpty() && (isFull || isShardOver || (isCaughtUp && ageMillis >= buffering.millis()));
  }

  /** As far as it has come. */
  BatchRange range() {
    return range.setEnd(end).build();
  }

  BatchRange range(UUID id, long version, long nowMillis) {
    return range().toBuilder()
        .setIdHigh(id.getMostSignificantBits())
        .setIdLow(id.getLeastSignificantBits())
        .setVersion(version)
        .setCreatedMillis(nowMillis)
        .build();
  }
}
