package io.tern.node.readers;

import io.tern.proto.console.ReaderStats;
import io.tern.proto.readers.BatchRange;
import io.tern.proto.readers.ReaderPosition;
import io.tern.proto.streams.ShardState;

/** What a {@link Lane} knows beyond its position. The lane writes it, and any thread reads it. */
final class LaneStatus {
  private final LanePorts ports;
  private volatile BatchRange gathered = BatchRange.getDefaultInstance();
  private volatile ReaderStats error = ReaderStats.getDefaultInstance();

  LaneStatus(LanePorts ports) {
    this.ports = ports;
  }

  /** The batch that is filling up. */
  void gathered(BatchRange range) {
    gathered = range;
  }

  void show(String problem, boolean isFailing) {
    error =
        Stats.failing(problem, ports.clock().wallMillis()).toBuilder()
            .setFailing(isFailing)
            .build();
  }

  void recovered() {
    if (isFailing()) {
      error = error.toBuilder().setFailing(false).build();
    }
  }

  boolean isFailing() {
    return error.getFailing();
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

  ReaderStats stats(ReaderPosition position, ShardState shard) {
    BatchRange batch = position.hasBatch() ? position.getBatch() : gathered;
    long done = Math.max(1, position.getNext().getNumber());
    long end = Math.max(done, batch.getEnd().getNumber());
    long inBatch = Math.min(batch.getRecords() - batch.getCountedRecords(), end - done);
    long unread = Math.max(0, shard.getNextNumber() - Math.max(end, shard.getTrimmedNumber()));
    // A restore leaves a large gap in the numbers. What lies beyond it is counted once it is read.
    boolean hasGap = unread > shard.getStoredBytes();
    return error.toBuilder()
        .setRecordsBehind(inBatch + (hasGap ? 0 : unread))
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
