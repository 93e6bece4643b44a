package io.tern.node.readers;

import io.tern.proto.console.ReaderStats;
import io.tern.proto.readers.ReaderPosition;

/** Adds up the statistics of shards. */
final class Stats {
  private Stats() {}

  static ReaderStats sum(ReaderStats one, ReaderStats other) {
    // The error of a shard that is still failing says more than a newer one that has passed.
    boolean isOnesError =
        one.getFailing() == other.getFailing()
            ? one.getLastErrorMillis() >= other.getLastErrorMillis()
            : one.getFailing();
    return (isOnesError ? one : other)
        .toBuilder()
            .setRecordsBehind(one.getRecordsBehind() + other.getRecordsBehind())
            .setMillisBehind(Math.max(one.getMillisBehind(), other.getMillisBehind()))
            .setLastDeliveryMillis(
                Math.max(one.getLastDeliveryMillis(), other.getLastDeliveryMillis()))
            .setDeliveredRecords(one.getDeliveredRecords() + other.getDeliveredRecords())
            .setDeliveredBytes(one.getDeliveredBytes() + other.getDeliveredBytes())
            .setExpiredRecords(one.getExpiredRecords() + other.getExpiredRecords())
            .setFilteredRecords(one.getFilteredRecords() + other.getFilteredRecords())
            .setFailedRecords(one.getFailedRecords() + other.getFailedRecords())
            .setAbandonedRecords(one.getAbandonedRecords() + other.getAbandonedRecords())
            .setRetentionRatio(Math.max(one.getRetentionRatio(), other.getRetentionRatio()))
            .setFailedAttempts(one.getFailedAttempts() + other.getFailedAttempts())
            .setIncomplete(one.getIncomplete() || other.getIncomplete())
            .build();
  }

  /** Adds counts to the totals of a position. */
  static ReaderPosition.Builder add(ReaderPosition.Builder position, ReaderStats counts) {
    return position
        .setDeliveredRecords(position.getDeliveredRecords() + counts.getDeliveredRecords())
        .setDeliveredBytes(position.getDeliveredBytes() + counts.getDeliveredBytes())
        .setExpiredRecords(position.getExpiredRecords() + counts.getExpiredRecords())
        .setFilteredRecords(position.getFilteredRecords() + counts.getFilteredRecords())
        .setFailedRecords(position.getFailedRecords() + counts.getFailedRecords())
        .setAbandonedRecords(position.getAbandonedRecords() + counts.getAbandonedRecords());
  }
}
