package io.tern.node.mappings;

import com.google.protobuf.ByteString;
import io.tern.node.config.WallClock;
import io.tern.node.metrics.Connector;
import io.tern.node.partition.Codec;
import io.tern.node.readers.Batch;
import io.tern.node.readers.Buffering;
import io.tern.node.readers.DeliveryFailure;
import io.tern.node.readers.Reader;
import io.tern.node.streams.KplAggregate;
import io.tern.node.streams.StoredRecord;
import io.tern.node.streams.StreamName;
import io.tern.proto.mappings.BatchProgress;
import io.tern.proto.mappings.KeyGroupProgress;
import io.tern.proto.readers.ReaderStart;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/**
 * The mapping of a stream, as a reader. It divides each batch by partition key into groups that
 * call the function in parallel. If a group is left with records, the progress of all groups is
 * committed with the batch, and the next attempt continues from there on whichever node.
 */
final class StreamMapping implements Reader {
  private static final Codec<BatchProgress> NOTE = Codec.of(BatchProgress.parser());

  /** Copies of a record's data in the heap: itself, its event, the payload and the request. */
  private static final int COPIES = 5;

  private static final int METADATA_BYTES = 2_048;

  /** Takes what a mapping gives up. It blocks. */
  @FunctionalInterface
  interface FailureDestination {
    void send(FailedRecords records) throws DeliveryFailure, InterruptedException;
  }

  /** What all mappings of streams on a node use. */
  record Ports(
      FunctionCalls functions,
      FailureDestination destination,
      Function<Mapping, Optional<String>> refusal,
      WallClock clock) {}

  private final Mapping mapping;
  private final Ports ports;
  private final StreamName stream;
  private final EventFilter filter;
  private final boolean unpacks;

  StreamMapping(Mapping mapping, Ports ports) {
    this.mapping = mapping;
    this.ports = ports;
    this.unpacks = mapping.hasConsumer();
    this.stream = mapping.stream().orElseThrow();
    this.filter = new EventFilter(mapping.configuration().getFilterCriteria());
  }

  @Override
  public long id() {
    return mapping.id();
  }

  @Override
  public String logFields() {
    return mapping.logFields();
  }

  @Override
  public Connector connector() {
    return mapping.connector();
  }

  @Override
  public StreamName stream() {
    return stream;
  }

  @Override
  public ReaderStart start() {
    return mapping.definition().getStart();
  }

  @Override
  public boolean followsName() {
    return true;
  }

  @Override
  public boolean isEnabled() {
    return mapping.isEnabled();
  }

  @Override
  public Optional<String> refusal() {
    return ports.refusal().apply(mapping);
  }

  @Override
  public String destination() {
    return mapping.function();
  }

  @Override
  public Buffering buffering() {
    int records = mapping.configuration().getBatchSize() * factor();
    return new Buffering(
        Math.min(records, MappingLimits.SHARD_RECORDS),
        MappingLimits.SHARD_BYTES,
        mapping.windowMillis());
  }

  @Override
  public long heapBytes(long batchBytes) {
    return COPIES * batchBytes + METADATA_BYTES * Math.min(batchBytes, buffering().records());
  }

  private int factor() {
    return mapping.configuration().getParallelizationFactor();
  }

  @Override
  public void deliver(Batch batch) throws DeliveryFailure, InterruptedException {
    List<KeyGroup> groups = divide(batch);
    Optional<String> problem = run(groups);
    if (problem.isPresent()) {
      List<KeyGroupProgress> progress = groups.stream().map(KeyGroup::progress).toList();
      ByteString note = BatchProgress.newBuilder().addAllGroups(progress).build().toByteString();
      batch.save(
          progress.stream().mapToLong(KeyGroupProgress::getNext).min().orElseThrow(),
          groups.stream().mapToInt(KeyGroup::waitingRecords).sum(),
          note);
      throw new DeliveryFailure(problem.get());
    }
  }

  private List<KeyGroup> divide(Batch batch) {
    List<KeyGroupProgress> saved = NOTE.decode().apply(batch.note()).getGroupsList();
    List<StoredRecord> records = new ArrayList<>();
    batch.records().forEach(records::add);
    // An aggregate has records of many keys, which stay in order only within one group.
    int parallel = records.stream().anyMatch(this::isAggregate) ? 1 : factor();
    List<KeyGroup> groups = new ArrayList<>();
    for (KeyGroupProgress progress :
        saved.isEmpty()
            ? Collections.nCopies(parallel, KeyGroupProgress.getDefaultInstance())
            : saved) {
      groups.add(new KeyGroup(mapping, batch, ports, progress, record -> unpack(batch, record)));
    }
    int filtered = 0;
    for (StoredRecord record : records) {
      if (isAggregate(record) ? !unpack(batch, record).isEmpty() : matches(batch, record)) {
        // Saved progress depends on this hash, which is the same in every version of Java.
        int hash = Arrays.hashCode(record.key().toByteArray());
        groups.get(Math.floorMod(hash, groups.size())).add(record);
      } else {
        filtered++;
      }
    }
    if (saved.isEmpty()) {
      batch.count(Batch.Outcome.FILTERED, filtered);
      ports.functions().counts().add(mapping, MappingMetric.FILTERED, filtered);
    }
    return groups;
  }

  /** As on AWS, only the mapping of a registered consumer looks into aggregates. */
  private boolean isAggregate(StoredRecord record) {
    return unpacks && KplAggregate.hasMagic(record.data());
  }

  /** The matching parts of an aggregate. One that cannot be read may match, so it stays whole. */
  private List<UserRecord> unpack(Batch batch, StoredRecord record) {
    List<UserRecord> parts = isAggregate(record) ? UserRecord.unpack(record) : List.of();
    return parts.isEmpty()
        ? List.of(new UserRecord(record, 0))
        : parts.stream().filter(part -> matches(batch, part.record())).toList();
  }

  private boolean matches(Batch batch, StoredRecord record) {
    return filter.accepts(() -> EventRecord.forFilters(batch.sequenceNumber(record), record));
  }

  /** The problem of a group that could not finish. */
  private static Optional<String> run(List<KeyGroup> groups) throws InterruptedException {
    if (groups.size() == 1) {
      return groups.getFirst().call();
    }
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Optional<String>> group : threads.invokeAll(groups)) {
        if (group.get().isPresent()) {
          return group.get();
        }
      }
      return Optional.empty();
    } catch (ExecutionException fault) {
      throw new IllegalStateException(fault.getCause());
    }
  }
}
