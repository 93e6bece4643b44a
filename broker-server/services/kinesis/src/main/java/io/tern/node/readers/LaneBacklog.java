package io.tern.node.readers;

import io.tern.proto.console.ReaderStats;
import io.tern.proto.readers.BatchRange;
import io.tern.proto.readers.ReaderPosition;
import io.tern.proto.streams.ShardState;
import org.jspecify.annotations.Nullable;

/**
 * What waits beyond the position of a {@link Lane}. The lane writes it, and any thread reads it.
 */
final class LaneBacklog {
  private final LanePorts ports;
  private volatile BatchRange gathered = BatchRange.getDefaultInstance();

  private volatile @Nullable Gap gap;

  /** How many of the numbers after that one belong to no record, because a restore skipped them. */
  private record Gap(long after, long numbers) {}

  LaneBacklog(LanePorts ports) {
    this.ports = ports;
  }

  /** The batch that is filling up. */
  void gathered(BatchRange range) {
    gathered = range;
  }

  /**
   * How long the oldest record has waited. An outage counts, and a clock that went back does not
   * hide it.
   */
  long ageMillis(BatchRange batch) {
    return Math.max(clockAgeMillis(batch), ports.clock().wallMillis() - batch.getFirstMillis());
  }

  private long clockAgeMillis(BatchRange batch) {
    return Math.max(
        0,
        batch.getFirstClockMillis() == 0
            ? ports.clock().wallMillis() - batch.getFirstMillis()
            : ports.clockMillis() - batch.getFirstClockMillis());
  }

  private double retentionRatio(BatchRange batch) {
    return (double) clockAgeMillis(batch) / ports.retentionMillis();
  }

  /** Whether the shard has more unread numbers than it can have records. */
  boolean mayHaveGap(ReaderPosition position, ShardState shard) {
    return shard.getNextNumber() - firstUnread(position, shard) > shard.getStoredBytes();
  }

  /** Finds the numbers that the backlog must leave out. It blocks. */
  void measureGap(ReaderPosition position, ShardState shard) throws InterruptedException {
    long from = firstUnread(position, shard);
    Gap known = gap;
    if (known == null
        || known.after() != from
        || shard.getNextNumber() - from - known.numbers() > shard.getStoredBytes()) {
      gap =
          new Gap(
              from,
              shard.getNextNumber() - from - ports.recordsBetween(from, shard.getNextNumber()));
    }
  }

  private BatchRange batch(ReaderPosition position) {
    return position.hasBatch() ? position.getBatch() : gathered;
  }

  /** Expired records count as waiting until the lane has counted them as lost. */
  private long firstUnread(ReaderPosition position, ShardState shard) {
    long done = position.getNext().getNumber();
    return Math.max(
        done == 0 ? Math.max(1, shard.getTrimmedNumber()) : done,
        batch(position).getEnd().getNumber());
  }

  ReaderStats stats(ReaderStats error, ReaderPosition position, ShardState shard) {
    BatchRange batch = batch(position);
    long end = firstUnread(position, shard);
    long inBatch =
        Math.min(
            batch.getRecords() - batch.getCountedRecords(),
            end - Math.max(1, position.getNext().getNumber()));
    long unread = shard.getNextNumber() - end;
    if (mayHaveGap(position, shard)) {
      Gap known = gap;
      unread = known == null ? 0 : unread - known.numbers();
    }
    return error.toBuilder()
        .setRecordsBehind(inBatch + Math.max(0, unread))
        .setMillisBehind(inBatch == 0 ? 0 : ageMillis(batch))
        .setRetentionRatio(inBatch == 0 ? 0 : retentionRatio(batch))
        .setLastDeliveryMillis(position.getLastDeliveryMillis())
        .setDeliveredRecords(position.getDeliveredRecords())
        .setDeliveredBytes(position.getDeliveredBytes())
        .setExpiredRecords(position.getExpiredRecords())
        .setFilteredRecords(position.getFilteredRecords())
        .setFailedRecords(position.getFailedRecords())
        .setAbandonedRecords(position.getAbandonedRecords())
        .setFailedAttempts(position.getBatch().getFailures())
        .build();
  }
}
