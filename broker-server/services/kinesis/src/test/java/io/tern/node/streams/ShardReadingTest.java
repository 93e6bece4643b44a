package io.tern.node.streams;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tern.proto.streams.Position;
import io.tern.proto.streams.ReadRequest;
import io.tern.proto.streams.ShardState;
import io.tern.proto.streams.StreamReply;
import io.tern.proto.streams.StreamState;
import io.tern.state.FeatureLevel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Readers get exactly the records from their position on, wherever blocks and segments end. */
class ShardReadingTest {
  private final List<StoredRecord> written = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void everyReaderSeesWhatWasWritten(long seed, @TempDir Path folder) {
    Random random = new Random(seed);
    try (TestPartition partition = new TestPartition(folder, FeatureLevel.STREAM_CLOCK)) {
      partition.sync(1, 0);
      List<StoredRecord> followed = new ArrayList<>();
      Position follower = Position.getDefaultInstance();
      for (int step = 0; step < 200; step++) {
        write(partition, random);
        partition.pass(Duration.ofMillis(random.nextInt(40) == 0 ? 3_600_000 : random.nextInt(2)));
        if (random.nextInt(100) == 0) {
          partition.restart();
        }
        if (random.nextBoolean()) {
          RecordPage page =
              partition.read(follower, 1 + random.nextInt(20), random.nextInt(1 << 20));
          followed.addAll(page.records());
          follower = page.next();
        }
      }
      followed.addAll(readToEnd(partition, follower, random));
      assertThat(followed).isEqualTo(written);
      for (int i = 0; i < 5; i++) {
        StoredRecord start = written.get(random.nextInt(written.size()));
        Position byNumber = Position.newBuilder().setNumber(start.number()).build();
        assertThat(readToEnd(partition, byNumber, random))
            .isEqualTo(written.subList((int) start.number() - 1, written.size()));
        Position byTime = Position.newBuilder().setFromMillis(start.arrivalMillis()).build();
        assertThat(readToEnd(partition, byTime, random))
            .isEqualTo(
                written.stream().filter(r -> r.arrivalMillis() >= start.arrivalMillis()).toList());
      }
    }
  }

  @Test
  void aStateThatIsOlderThanTheRowsGivesTheRecordsOfItsTime(@TempDir Path folder) {
    Random random = new Random(1);
    ReadRequest all =
        ReadRequest.newBuilder()
            .setStream(TestPartition.STREAM)
            .setMaxRecords(1_000)
            .setMaxBytes(StreamLimits.CALL_BYTES)
            .build();
    try (TestPartition partition = new TestPartition(folder, FeatureLevel.STREAM_CLOCK)) {
      partition.sync(1, 0);
      StreamState stream = partition.image().getFirst().getStream();
      List<ShardState> states = new ArrayList<>();
      for (int step = 0; step < 30; step++) {
        write(partition, random);
        states.add(partition.image().getLast().getShard());
        partition.pass(Duration.ofHours(step % 10 == 9 ? 4 : 0));
      }

      for (ShardState state : states) {
        RecordPage page =
            RecordPage.of(partition.chunks, all, partition.reader().read(all, stream, state));
        assertThat(page.records()).isEqualTo(written.subList(0, (int) state.getNextNumber() - 1));
        assertThat(page.caughtUp()).isTrue();
      }
    }
  }

  private void write(TestPartition partition, Random random) {
    List<ByteString> data = new ArrayList<>();
    int largest = random.nextInt(3) == 0 ? 150_000 : 50;
    for (int count = 1 + random.nextInt(5); count > 0; count--) {
      byte[] bytes = new byte[random.nextInt(largest)];
      random.nextBytes(bytes);
      data.add(ByteString.copyFrom(bytes));
    }
    StreamReply reply = partition.append(partition.chunk(data));
    long number = reply.getFirstNumbers(0);
    for (ByteString each : data) {
      written.add(
          new StoredRecord(
              number++,
              reply.getArrivalMillis(0),
              partition.clockMillis(),
              ByteString.copyFromUtf8("k"),
              each));
    }
  }

  private static List<StoredRecord> readToEnd(
      TestPartition partition, Position from, Random random) {
    List<StoredRecord> records = new ArrayList<>();
    for (Position next = from; ; ) {
      int limit = 1 + random.nextInt(random.nextBoolean() ? 50 : 1_000);
      RecordPage page = partition.read(next, limit, 1 << (16 + random.nextInt(10)));
      assertThat(page.records().size()).isBetween(page.caughtUp() ? 0 : 1, limit);
      records.addAll(page.records());
      if (page.caughtUp()) {
        return records;
      }
      next = page.next();
    }
  }
}
