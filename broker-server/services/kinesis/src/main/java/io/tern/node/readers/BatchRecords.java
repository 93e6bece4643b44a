package io.tern.node.readers;

import com.google.protobuf.ByteString;
import io.tern.node.streams.RecordPage;
import io.tern.node.streams.RecordReader;
import io.tern.node.streams.StoredRecord;
import io.tern.proto.streams.Position;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.concurrent.CancellationException;

/** Reads the records of a batch, and holds one page at a time. */
final class BatchRecords implements Iterator<StoredRecord> {
  private final LanePorts ports;
  private final long endNumber;
  private Position next;
  private final Deque<StoredRecord> page = new ArrayDeque<>();
  private boolean isLastPage;
  private int count;
  private long bytes;

  BatchRecords(LanePorts ports, Position from, long endNumber) {
    this.ports = ports;
    this.next = from;
    this.endNumber = endNumber;
  }

  @Override
  public boolean hasNext() {
    while (page.isEmpty() && !isLastPage && next.getNumber() < endNumber) {
      RecordPage read = read();
      read.records().stream()
          .filter(record -> record.number() < endNumber)
          .map(BatchRecords::copy)
          .forEach(page::add);
      next = read.next();
      isLastPage = read.caughtUp();
    }
    return !page.isEmpty();
  }

  @Override
  public StoredRecord next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    StoredRecord record = page.removeFirst();
    count++;
    bytes += (long) record.key().size() + record.data().size();
    return record;
  }

  /** How many records it has returned. */
  int count() {
    return count;
  }

  long bytes() {
    return bytes;
  }

  /**
   * A record shares its bytes with its whole chunk, which can be far larger than the batch's
   * reservation.
   */
  private static StoredRecord copy(StoredRecord record) {
    return new StoredRecord(
        record.number(),
        record.arrivalMillis(),
        record.clockMillis(),
        ByteString.copyFrom(record.key().asReadOnlyByteBuffer()),
        ByteString.copyFrom(record.data().asReadOnlyByteBuffer()));
  }

  private RecordPage read() {
    int records = Math.clamp(endNumber - next.getNumber(), 1, Integer.MAX_VALUE);
    try {
      return ports.read(next, new RecordReader.Amount(records, ReaderLimits.PAGE_BYTES, 0));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new CancellationException("The reader has been stopped.");
    }
  }
}
