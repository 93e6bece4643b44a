package io.tern.node.readers;

import com.google.protobuf.ByteString;
import io.tern.node.memory.DeliveryHealth;
import io.tern.node.memory.Reservation;
import io.tern.node.streams.StoredRecord;
import io.tern.node.streams.StreamName;
import io.tern.proto.console.ReaderStats;
import io.tern.proto.readers.BatchRange;
import io.tern.proto.readers.ReaderPosition;
import io.tern.proto.streams.ShardDefinition;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** One call of the reader with the committed batch. */
final class Attempt implements Batch {
  private final Lane lane;
  private final LanePorts ports;
  private final ShardDefinition shard;
  private final DeliveryHealth health;
  private final Reservation memory;
  private final Reader revision;
  private final BatchRange range;

  /** What has not been committed yet. */
  private final Map<Outcome, Integer> outcomes = new ConcurrentHashMap<>();

  private @Nullable BatchRecords read;
  private long readFromNumber;

  /** The reader has been told to give up, which counts as no further failure. */
  private boolean isAbandoned;

  Attempt(Lane lane, LanePorts ports, ShardDefinition shard, DeliveryHealth health) {
    this.lane = lane;
    this.ports = ports;
    this.shard = shard;
    this.health = health;
    this.revision = lane.reader();
    this.memory =
        ports.memory().reservation("reader " + revision.id(), revision.destination(), health);
    this.range = lane.position().getBatch();
  }

  /** Finishes the batch, or else waits for the next attempt. */
  void run() throws InterruptedException {
    try (memory) {
      deliver();
    }
  }

  private void deliver() throws InterruptedException {
    String problem;
    try {
      takeMemory();
      revision.deliver(this);
      health.succeeded();
      memory.close();
      lane.status().recovered();
      ReaderStats.Builder counts = takeCounts(0);
      lane.finishBatch(
          counts
              .setDeliveredBytes(
                  read != null && counts.getExpiredRecords() > 0 ? read.bytes() : bytes())
              .build());
      return;
    } catch (DeliveryFailure failure) {
      problem = String.valueOf(failure.getMessage());
    } catch (Lane.Superseded superseded) {
      throw superseded;
    } catch (RuntimeException failure) {
      problem = lane.problemOf(failure);
    }
    if (!isAbandoned) {
      read = null;
      memory.failed();
      lane.failed(revision, problem, revision.retryMillis(failures() + 1));
    }
  }

  @Override
  public void failed(String problem, long pauseMillis)
      throws DeliveryFailure, InterruptedException {
    memory.failed();
    lane.failed(revision, problem, pauseMillis);
    isAbandoned = !revision.equals(lane.reader()) || !lane.mayDeliver() || lane.hasExpired();
    if (isAbandoned) {
      throw new DeliveryFailure(problem);
    }
    takeMemory();
  }

  /**
   * Accounts for every record that is neither counted nor waiting. Those that the read did not
   * return have expired.
   */
  private ReaderStats.Builder takeCounts(int waiting) {
    long done = Math.max(0, size() - lane.position().getBatch().getCountedRecords() - waiting);
    long reported = outcomes.values().stream().mapToLong(Integer::longValue).sum();
    long unread =
        read == null
            ? 0
            : Math.min(size(), range.getEnd().getNumber() - readFromNumber) - read.count();
    long expired = Math.max(0, Math.min(unread, done - reported));
    ReaderStats.Builder counts =
        ReaderStats.newBuilder()
            .setExpiredRecords(expired)
            .setDeliveredRecords(done - expired)
            .setFilteredRecords(outcomes.getOrDefault(Outcome.FILTERED, 0))
            .setFailedRecords(outcomes.getOrDefault(Batch.Outcome.FAILED, 0))
            .setAbandonedRecords(outcomes.getOrDefault(Batch.Outcome.ABANDONED, 0));
    outcomes.clear();
    return counts;
  }

  @Override
  public void count(Outcome outcome, int records) {
    outcomes.merge(outcome, records, Integer::sum);
  }

  @Override
  public long ageMillis(StoredRecord record) {
    return ports.clockMillis() - record.clockMillis();
  }

  private void takeMemory() throws DeliveryFailure, InterruptedException {
    long bytes = revision.heapBytes(bytes()) + Math.min(bytes(), ReaderLimits.PAGE_BYTES);
    isAbandoned = !memory.reserve(bytes, () -> revision.equals(lane.reader()) && lane.mayDeliver());
    if (isAbandoned) {
      throw new DeliveryFailure("The reader has changed while it waited for memory.");
    }
  }

  @Override
  public void save(long doneBefore, int waiting, ByteString note) throws InterruptedException {
    if (note.size() > ReaderLimits.NOTE_BYTES) {
      throw new IllegalArgumentException("The note of a batch has " + note.size() + " bytes.");
    }
    ReaderPosition.Builder next = lane.position().toBuilder();
    next.getNextBuilder()
        .setNumber(Math.clamp(doneBefore, lane.doneNumber(), range.getEnd().getNumber()));
    ReaderStats counts = takeCounts(waiting).build();
    next.getBatchBuilder()
        .setNote(note)
        .setCountedRecords(
            next.getBatch().getCountedRecords()
                + counts.getDeliveredRecords()
                + counts.getExpiredRecords());
    lane.commit(next, counts);
  }

  @Override
  public void report(String problem) {
    lane.status().recovered();
    lane.status().report(problem);
  }

  @Override
  public Iterable<StoredRecord> records() {
    return () -> {
      readFromNumber = lane.doneNumber();
      read = new BatchRecords(ports, lane.position().getNext(), range.getEnd().getNumber());
      return read;
    };
  }

  @Override
  public UUID id() {
    return new UUID(range.getIdHigh(), range.getIdLow());
  }

  @Override
  public long version() {
    return range.getVersion();
  }

  @Override
  public long createdMillis() {
    return range.getCreatedMillis();
  }

  @Override
  public long firstMillis() {
    return range.getFirstMillis();
  }

  @Override
  public StreamName stream() {
    return revision.stream();
  }

  @Override
  public ShardDefinition shard() {
    return shard;
  }

  @Override
  public int size() {
    return range.getRecords();
  }

  @Override
  public long bytes() {
    return range.getBytes();
  }

  @Override
  public int failures() {
    return lane.position().getBatch().getFailures();
  }

  @Override
  public ByteString note() {
    return lane.position().getBatch().getNote();
  }
}
