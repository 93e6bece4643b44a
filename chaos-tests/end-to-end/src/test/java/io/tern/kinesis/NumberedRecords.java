package io.tern.kinesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.tern.proto.kinesis.CreateStreamRequest;
import io.tern.proto.kinesis.DeleteStreamRequest;
import io.tern.proto.kinesis.GetRecordsRequest;
import io.tern.proto.kinesis.GetRecordsResult;
import io.tern.proto.kinesis.GetShardIteratorRequest;
import io.tern.proto.kinesis.IncreaseStreamRetentionPeriodRequest;
import io.tern.proto.kinesis.KinesisGrpc;
import io.tern.proto.kinesis.PutRecordsRequest;
import io.tern.proto.kinesis.PutRecordsRequestEntry;
import io.tern.proto.kinesis.PutRecordsResultEntry;
import io.tern.proto.kinesis.StreamRecord;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionFactory;

/**
 * Writes gigabytes to a stream and verifies them without keeping them: a record's key is its number
 * in its shard, and its data follows from that.
 */
final class NumberedRecords implements AutoCloseable {
  static final String STREAM = "year";
  static final int SHARDS = 4;
  static final int BATCH_RECORDS = 100;
  static final long BATCH_BYTES = 1_000_000;

  private static final int RECORD_BYTES = (int) BATCH_BYTES / BATCH_RECORDS;
  private static final ByteString NOISE = noise();

  private final ManagedChannel channel;
  private int batches;

  /**
   * @param batches how many the stream has already
   */
  NumberedRecords(String target, int batches) {
    this.channel =
        NettyChannelBuilder.forTarget(target)
            .usePlaintext()
            .maxInboundMessageSize(16 << 20)
            .build();
    this.batches = batches;
  }

  private static ByteString noise() {
    byte[] bytes = new byte[1 << 20];
    new Random(1).nextBytes(bytes);
    return ByteString.copyFrom(bytes);
  }

  private static ByteString data(int shard, long number) {
    int start = (int) ((number * SHARDS + shard) * 7_919 % (NOISE.size() - RECORD_BYTES));
    return NOISE.substring(start, start + RECORD_BYTES);
  }

  /** Creates the stream, with a retention of 365 days. */
  void create() {
    CreateStreamRequest create =
        CreateStreamRequest.newBuilder().setStreamName(STREAM).setShardCount(SHARDS).build();
    patiently().until(() -> kinesis().createStream(create) != null);
    var _ =
        kinesis()
            .increaseStreamRetentionPeriod(
                IncreaseStreamRetentionPeriodRequest.newBuilder()
                    .setStreamName(STREAM)
                    .setRetentionPeriodHours(8_760)
                    .build());
  }

  void delete() {
    var _ =
        kinesis()
            .deleteStream(
                DeleteStreamRequest.newBuilder()
                    .setStreamName(STREAM)
                    .setEnforceConsumerDeletion(true)
                    .build());
  }

  /** The batches that were acknowledged. */
  int batches() {
    return batches;
  }

  /** Repeats each batch until it is acknowledged. */
  void write(int count) {
    for (int i = 0; i < count; i++) {
      patiently().untilAsserted(() -> assertThat(tryToWrite()).isEmpty());
    }
  }

  /** Sends the next batch to the next shard, and returns why it was refused, or nothing. */
  String tryToWrite() {
    int shard = batches % SHARDS;
    String hash = BigInteger.valueOf(shard).shiftLeft(126).add(BigInteger.TEN).toString();
    PutRecordsRequest.Builder request = PutRecordsRequest.newBuilder().setStreamName(STREAM);
    for (int i = 0; i < BATCH_RECORDS; i++) {
      long number = (long) (batches / SHARDS) * BATCH_RECORDS + i;
      request.addRecords(
          PutRecordsRequestEntry.newBuilder()
              .setPartitionKey(Long.toString(number))
              .setExplicitHashKey(hash)
              .setData(data(shard, number)));
    }
    try {
      for (PutRecordsResultEntry entry : kinesis().putRecords(request.build()).getRecordsList()) {
        if (!entry.hasSequenceNumber()) {
          return entry.getErrorCode() + ": " + entry.getErrorMessage();
        }
      }
    } catch (StatusRuntimeException failure) {
      return failure.toString();
    }
    batches++;
    return "";
  }

  /** The acknowledged records of a shard. */
  long records(int shard) {
    return (long) ((batches + SHARDS - 1 - shard) / SHARDS) * BATCH_RECORDS;
  }

  /** Reads all shards whole. A batch that was repeated may be there twice. */
  void verify() {
    for (int shard = 0; shard < SHARDS; shard++) {
      String iterator = iterator(shard);
      long next = 0;
      GetRecordsResult page;
      do {
        GetRecordsRequest request =
            GetRecordsRequest.newBuilder().setShardIterator(iterator).build();
        page = patiently().until(() -> kinesis().getRecords(request), _ -> true);
        for (StreamRecord record : page.getRecordsList()) {
          long number = Long.parseLong(record.getPartitionKey());
          if (number > next || !record.getData().equals(data(shard, number))) {
            throw new AssertionError("shard %d has a wrong record for %d".formatted(shard, next));
          }
          next = Math.max(next, number + 1);
        }
        iterator = page.getNextShardIterator();
      } while (page.getMillisBehindLatest() > 0);
      assertThat(next).as("records of shard " + shard).isEqualTo(records(shard));
    }
  }

  /** One attempt to read the oldest records of a shard. */
  GetRecordsResult firstPage(int shard) {
    return kinesis()
        .getRecords(GetRecordsRequest.newBuilder().setShardIterator(iterator(shard)).build());
  }

  private String iterator(int shard) {
    GetShardIteratorRequest request =
        GetShardIteratorRequest.newBuilder()
            .setStreamName(STREAM)
            .setShardId("shardId-%012d".formatted(shard))
            .setShardIteratorType("TRIM_HORIZON")
            .build();
    return patiently()
        .until(() -> kinesis().getShardIterator(request), _ -> true)
        .getShardIterator();
  }

  private static ConditionFactory patiently() {
    return await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(500))
        .atMost(Duration.ofMinutes(5))
        .ignoreException(StatusRuntimeException.class);
  }

  private KinesisGrpc.KinesisBlockingStub kinesis() {
    return KinesisGrpc.newBlockingStub(channel).withDeadlineAfter(1, TimeUnit.MINUTES);
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
