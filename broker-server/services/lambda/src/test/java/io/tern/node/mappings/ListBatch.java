package io.tern.node.mappings;

import com.google.protobuf.ByteString;
import io.tern.node.readers.Batch;
import io.tern.node.streams.StoredRecord;
import io.tern.node.streams.StreamName;
import io.tern.proto.streams.ShardDefinition;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** A batch over a list. A record's sequence number is its place, and its key its first letter. */
final class ListBatch implements Batch {
  final Map<Batch.Outcome, Integer> outcomes = new ConcurrentHashMap<>();
  long clockMillis;
  private final List<StoredRecord> records;
  private long doneBefore;
  private ByteString note = ByteString.EMPTY;

  /** The record at place n arrived at second n. */
  ListBatch(List<String> data) {
    this.records =
        IntStream.range(0, data.size())
            .mapToObj(n ->
                new StoredRecord(
                    n,
                    1_000L * n,
                    1_000L * n,
                    ByteString.copyFromUtf8(data.get(n).substring(0, 1)),
                    ByteString.copyFromUtf8(data.get(n))))
            .toList();
  }

  ListBatch(StoredRecord... records) {
    this.records = List.of(records);
  }

  @Override
  public Iterable<StoredRecord> records() {
    return records.stream().filter(each -> each.number() >= doneBefore).toList();
  }

  @Override
  public ByteString note() {
    return note;
  }

  @Override
  public void save(long before, int waiting, ByteString saved) {
    doneBefore = before;
    note = saved;
  }

  @Override
  public String sequenceNumber(StoredRecord record) {
    return Long.toString(record.number());
  }

  @Override
  public UUID id() {
    return new UUID(1, 2);
  }

  @Override
  public ShardDefinition shard() {
    return ShardDefinition.getDefaultInstance();
  }

  @Override
  public void report(String problem) {}

  @Override
  public long version() {
    throw new UnsupportedOperationException();
  }

  @Override
  public long createdMillis() {
    throw new UnsupportedOperationException();
  }

  @Override
  public long firstMillis() {
    throw new UnsupportedOperationException();
  }

  @Override
  public StreamName stream() {
    throw new UnsupportedOperationException();
  }

  @Override
  public int size() {
    throw new UnsupportedOperationException();
  }

  @Override
  public long bytes() {
    throw new UnsupportedOperationException();
  }

  @Override
  public int failures() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void failed(String problem, long pauseMillis) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void count(Batch.Outcome outcome, int count) {
    outcomes.merge(outcome, count, Integer::sum);
  }

  @Override
  public long ageMillis(StoredRecord record) {
    return clockMillis - record.clockMillis();
  }
}
