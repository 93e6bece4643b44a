package io.tern.node.readers;

import com.google.protobuf.ByteString;
import io.tern.node.kinesis.SequenceNumber;
import io.tern.node.kinesis.ShardIds;
import io.tern.node.streams.StoredRecord;
import io.tern.node.streams.StreamName;
import io.tern.proto.streams.ShardDefinition;
import java.util.UUID;

/**
 * Consecutive records of one shard, for {@link Reader#deliver}. Its range, id, version and times
 * are committed before the first attempt, so they are the same in every retry on every node.
 */
public interface Batch {
  /** What a reader has done with a record. */
  enum Outcome {
    DELIVERED,
    /** A filter or a function has dropped it on purpose. */
    FILTERED,
    /** It went to the error output or the failure destination. */
    FAILED,
    /** It was given up, and there is no failure destination. */
    ABANDONED
  }

  UUID id();

  /** That of the reader when the batch was formed. */
  long version();

  long createdMillis();

  /** The arrival of its oldest record. */
  long firstMillis();

  StreamName stream();

  ShardDefinition shard();

  /** The number of its records. */
  int size();

  /** The size of their keys and data. */
  long bytes();

  /**
   * Reads the records from disk page by page, as often as it is asked. It blocks, and leaves out
   * those that are done or have expired. Its unchecked exceptions must pass through the reader.
   */
  Iterable<StoredRecord> records();

  /** The age of a record by the retention clock. */
  long ageMillis(StoredRecord record);

  /**
   * Counts records that are done, on any thread. The counts are committed by {@link #save} or with
   * the end of the batch.
   */
  void count(Outcome outcome, int records);

  /** How many attempts have failed, on all nodes together. */
  int failures();

  /** What {@link #save} has stored; empty at first. */
  ByteString note();

  /**
   * Commits the reader's progress within the batch.
   *
   * @param doneBefore records with a lower number are not read again
   * @param waiting how many of the records that this attempt has read are not done
   * @param note is not encrypted, and has at most {@link ReaderLimits#NOTE_BYTES}
   */
  void save(long doneBefore, int waiting, ByteString note) throws InterruptedException;

  /** Shows a problem as the reader's last error, although the batch goes on. */
  void report(String problem);

  /**
   * Counts a failed attempt and waits, for a reader that retries by itself. The batch's memory is
   * given to others meanwhile.
   *
   * @throws DeliveryFailure if the reader has changed or the batch has expired; let it pass
   */
  void failed(String problem, long pauseMillis) throws DeliveryFailure, InterruptedException;

  default String shardId() {
    return ShardIds.of(shard().getIndex());
  }

  default String sequenceNumber(StoredRecord record) {
    return SequenceNumber.of(shard(), record.number(), record.arrivalMillis()).text();
  }
}
