package io.tern.node.destinations;

import com.google.protobuf.ByteString;
import io.tern.node.readers.Batch;
import io.tern.node.readers.DeliveryFailure;
import io.tern.node.streams.StoredRecord;
import io.tern.node.streams.StreamName;
import io.tern.proto.streams.ShardDefinition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/** A batch whose records are in a list. Its pauses advance a clock instead of taking time. */
final class ListBatch implements Batch {
  final Map<Batch.Outcome, Integer> outcomes = new ConcurrentHashMap<>();
  static final long ARRIVAL_MILLIS = Instant.parse("2016-02-25T13:14:15.678Z").toEpochMilli();
  private static final int MOST_FAILURES = 20;

  final List<String> problems = new ArrayList<>();
  final List<String> reports = new ArrayList<>();
  private final List<byte[]> data;
  private final LongConsumer pause;

  ListBatch(List<byte[]> data, LongConsumer pause) {
    this.data = data;
    this.pause = pause;
  }

  @Override
  public UUID id() {
    return new UUID(1, 2);
  }

  @Override
  public long version() {
    return 3;
  }

  @Override
  public long createdMillis() {
    return ARRIVAL_MILLIS;
  }

  @Override
  public long firstMillis() {
    return ARRIVAL_MILLIS;
  }

  @Override
  public StreamName stream() {
    return new StreamName("us-east-1", "000000000000", "source");
  }

  @Override
  public ShardDefinition shard() {
    return ShardDefinition.getDefaultInstance();
  }

  @Override
  public int size() {
    return data.size();
  }

  @Override
  public long bytes() {
    return data.stream().mapToLong(each -> each.length).sum();
  }

  @Override
  public Iterable<StoredRecord> records() {
    return IntStream.range(0, data.size())
        .mapToObj(n ->
            new StoredRecord(
                n,
                ARRIVAL_MILLIS + n,
                ARRIVAL_MILLIS + n,
                ByteString.copyFromUtf8("key"),
                ByteString.copyFrom(data.get(n))))
        .toList();
  }

  @Override
  public int failures() {
    return problems.size();
  }

  @Override
  public ByteString note() {
    return ByteString.EMPTY;
  }

  @Override
  public void save(long doneBefore, int waiting, ByteString note) {
    throw new UnsupportedOperationException("Firehose saves no progress.");
  }

  @Override
  public void report(String problem) {
    reports.add(problem);
  }

  @Override
  public void failed(String problem, long pauseMillis) throws DeliveryFailure {
    problems.add(problem);
    if (problems.size() == MOST_FAILURES) {
      throw new DeliveryFailure(problem);
    }
    pause.accept(pauseMillis);
  }

  @Override
  public void count(Batch.Outcome outcome, int count) {
    outcomes.merge(outcome, count, Integer::sum);
  }

  @Override
  public long ageMillis(StoredRecord record) {
    return 0;
  }
}
