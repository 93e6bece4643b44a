package io.tern.node.destinations;

import io.tern.node.processing.DataRecord;
import io.tern.node.readers.Batch;
import java.util.BitSet;

/**
 * What became of the records of one batch, which may have been split into parts. A record has
 * failed if any part has, and is filtered if no part is left.
 */
final class SourceOutcomes {

  private final BitSet accepted = new BitSet();
  private final BitSet failed = new BitSet();
  private int records;

  /** The place of the next record of the batch. */
  int next() {
    return records++;
  }

  void accepted(DataRecord part) {
    accepted.set(part.source());
  }

  void failed(DataRecord part) {
    failed.set(part.source());
  }

  void countIn(Batch batch) {
    accepted.andNot(failed);
    batch.count(Batch.Outcome.DELIVERED, accepted.cardinality());
    batch.count(Batch.Outcome.FAILED, failed.cardinality());
    batch.count(Batch.Outcome.FILTERED, records - accepted.cardinality() - failed.cardinality());
  }
}
