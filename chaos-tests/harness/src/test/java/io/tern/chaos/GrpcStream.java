package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.tern.proto.kinesis.CreateStreamRequest;
import io.tern.proto.kinesis.GetRecordsRequest;
import io.tern.proto.kinesis.GetRecordsResult;
import io.tern.proto.kinesis.GetShardIteratorRequest;
import io.tern.proto.kinesis.KinesisGrpc;
import io.tern.proto.kinesis.PutRecordsRequest;
import io.tern.proto.kinesis.PutRecordsRequestEntry;
import io.tern.proto.kinesis.PutRecordsResult;
import io.tern.proto.kinesis.PutRecordsResultEntry;
import io.tern.proto.kinesis.StreamRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/** Writes and reads one stream of random records over gRPC, for tests of its storage. */
public final class GrpcStream implements AutoCloseable {
  public static final int RECORD_BYTES = 2_000;
  private static final int BATCH_RECORDS = 500;
  private static final String NAME = "records";

  /** A record and its place. */
  public record Stored(String shard, String sequenceNumber, ByteString data) {}

  private final ManagedChannel channel;

  public GrpcStream(String target) {
    this.channel =
        NettyChannelBuilder.forTarget(target)
            .usePlaintext()
            .maxInboundMessageSize(16 << 20)
            .build();
  }

  private KinesisGrpc.KinesisBlockingStub kinesis() {
    return KinesisGrpc.newBlockingStub(channel).withDeadlineAfter(1, TimeUnit.MINUTES);
  }

  /** Creates the stream as soon as the cluster takes the call. */
  public void create(int shards) {
    CreateStreamRequest request =
        CreateStreamRequest.newBuilder().setStreamName(NAME).setShardCount(shards).build();
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .ignoreException(StatusRuntimeException.class)
        .untilAsserted(() -> assertThat(kinesis().createStream(request)).isNotNull());
  }

  /** Sends a megabyte in one request, and returns the records that were acknowledged. */
  public List<Stored> putMegabyte() {
    PutRecordsRequest.Builder request = PutRecordsRequest.newBuilder().setStreamName(NAME);
    byte[] data = new byte[RECORD_BYTES];
    for (int i = 0; i < BATCH_RECORDS; i++) {
      ThreadLocalRandom.current().nextBytes(data);
      request.addRecords(
          PutRecordsRequestEntry.newBuilder()
              .setPartitionKey(Integer.toString(i))
              .setData(ByteString.copyFrom(data)));
    }
    PutRecordsResult result = kinesis().putRecords(request.build());
    List<Stored> stored = new ArrayList<>();
    for (int i = 0; i < BATCH_RECORDS; i++) {
      PutRecordsResultEntry entry = result.getRecords(i);
      if (entry.hasSequenceNumber()) {
        stored.add(
            new Stored(
                entry.getShardId(), entry.getSequenceNumber(), request.getRecords(i).getData()));
      }
    }
    return stored;
  }

  /** All records of a shard. */
  public List<Stored> readAll(String shard) {
    return read(
        GetShardIteratorRequest.newBuilder()
            .setShardId(shard)
            .setShardIteratorType("TRIM_HORIZON"));
  }

  /** The records of its shard that a consumer gets who has read that one. */
  public List<Stored> readAfter(Stored last) {
    return read(
        GetShardIteratorRequest.newBuilder()
            .setShardId(last.shard())
            .setShardIteratorType("AFTER_SEQUENCE_NUMBER")
            .setStartingSequenceNumber(last.sequenceNumber()));
  }

  private List<Stored> read(GetShardIteratorRequest.Builder start) {
    String iterator =
        kinesis().getShardIterator(start.setStreamName(NAME).build()).getShardIterator();
    List<Stored> read = new ArrayList<>();
    while (true) {
      GetRecordsResult page =
          kinesis().getRecords(GetRecordsRequest.newBuilder().setShardIterator(iterator).build());
      for (StreamRecord each : page.getRecordsList()) {
        read.add(new Stored(start.getShardId(), each.getSequenceNumber(), each.getData()));
      }
      if (page.getRecordsCount() == 0 && page.getMillisBehindLatest() == 0) {
        return read;
      }
      iterator = page.getNextShardIterator();
    }
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
