package io.tern.node.readers;

import io.tern.node.metrics.Connector;
import io.tern.node.streams.StreamName;
import io.tern.proto.readers.ReaderStart;
import java.util.Optional;

/**
 * One revision of something that reads a stream, such as a delivery stream. A revision that is not
 * equal to the last one ends the pause before a retry.
 */
public interface Reader {
  /** Random. The positions of a reader are deleted when its id is no longer listed. */
  long id();

  /** What logs and metrics call it. */
  Connector connector();

  /** What a log line says about it besides its name. A stream of its own is hidden from users. */
  default String logFields() {
    return deletesDelivered() ? "source=direct-put" : "source=" + stream().arn();
  }

  /** Stored with each batch that this revision forms. */
  default long version() {
    return 0;
  }

  StreamName stream();

  ReaderStart start();

  /** Whether it also reads a stream that is created again under the name, from the beginning. */
  default boolean followsName() {
    return false;
  }

  /** A disabled reader keeps its positions. */
  default boolean isEnabled() {
    return true;
  }

  /** Why it may not read at the moment, if its access has been withdrawn. It must not block. */
  default Optional<String> refusal() {
    return Optional.empty();
  }

  /** Whether the stream is the reader's own, so that what it has delivered can be deleted. */
  default boolean deletesDelivered() {
    return false;
  }

  /** Readers with the same destination hang together, so they get only a part of the memory. */
  default String destination() {
    return Long.toString(id());
  }

  Buffering buffering();

  /** The memory that {@link #deliver} holds for a batch of that size, besides a page of records. */
  default long heapBytes(long batchBytes) {
    return batchBytes;
  }

  /** The pause after {@link #deliver} has thrown, with that many failures of the batch so far. */
  default long retryMillis(int failures) {
    return ReaderLimits.BACKOFF.millis(failures);
  }

  /**
   * Delivers a batch, which is done when this returns. It runs on the shard's virtual thread, and
   * is interrupted when the term ends or the reader is disabled or deleted.
   *
   * @throws DeliveryFailure to get the same batch again, here or on the next leader
   */
  void deliver(Batch batch) throws DeliveryFailure, InterruptedException;
}
