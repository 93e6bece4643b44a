package io.tern.conformance.kinesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tern.chaos.AwsClients;
import io.tern.conformance.Deployment;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.assertj.core.api.AbstractStringAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kinesis.KinesisClient;
import software.amazon.awssdk.services.kinesis.model.CreateStreamRequest;
import software.amazon.awssdk.services.kinesis.model.GetRecordsResponse;
import software.amazon.awssdk.services.kinesis.model.GetShardIteratorRequest;
import software.amazon.awssdk.services.kinesis.model.KinesisException;
import software.amazon.awssdk.services.kinesis.model.PutRecordResponse;
import software.amazon.awssdk.services.kinesis.model.PutRecordsRequestEntry;
import software.amazon.awssdk.services.kinesis.model.Record;
import software.amazon.awssdk.services.kinesis.model.Shard;
import software.amazon.awssdk.services.kinesis.model.StreamDescriptionSummary;

/** The SDK's Kinesis client, which speaks CBOR. Calls go to the nodes of a deployment in turn. */
final class Kinesis {
  static final String ACCOUNT = "000000000000";
  static final BigInteger HASH_KEYS = BigInteger.ONE.shiftLeft(128);

  private final Deployment deployment;
  private final List<KinesisClient> clients;
  private final AtomicInteger calls = new AtomicInteger();

  private Kinesis(Deployment deployment) {
    this.deployment = deployment;
    this.clients =
        deployment.endpoints().stream()
            .map(endpoint -> client(endpoint, Region.US_EAST_1, "test"))
            .toList();
  }

  static Kinesis of(Deployment deployment) {
    return deployment.once(Kinesis.class, Kinesis::new);
  }

  /**
   * A client that retries only while a partition has no leader.
   *
   * @param key the access key, and also its secret
   */
  @SuppressWarnings("deprecation") // The same retry policy as that of the other suites.
  static KinesisClient client(URI endpoint, Region region, String key) {

    return AwsClients.at(KinesisClient.builder(), endpoint, AwsClients.key(key))
        .region(region)
        .httpClientBuilder(UrlConnectionHttpClient.builder())
        .overrideConfiguration(config -> config.retryPolicy(AwsClients.untilElected()))
        .build();
  }

  /** The client of the next node. */
  KinesisClient next() {
    return clients.get(Math.floorMod(calls.getAndIncrement(), clients.size()));
  }

  /** Creates a provisioned stream that nobody else uses, and returns its name. */
  String newStream(int shards) {
    return newStream(request -> request.shardCount(shards));
  }

  String newStream(Consumer<CreateStreamRequest.Builder> settings) {
    String name = deployment.newName("stream");
    next().createStream(request -> settings.accept(request.streamName(name)));
    return name;
  }

  StreamDescriptionSummary summary(String stream) {
    return next().describeStreamSummary(r -> r.streamName(stream)).streamDescriptionSummary();
  }

  List<Shard> shards(String stream) {
    return next().listShards(r -> r.streamName(stream)).shards();
  }

  PutRecordResponse put(String stream, String key, String text) {
    return next().putRecord(r -> r.streamName(stream).partitionKey(key).data(bytes(text)));
  }

  void scale(String stream, int shards) {
    next()
        .updateShardCount(
            r -> r.streamName(stream).targetShardCount(shards).scalingType("UNIFORM_SCALING"));
  }

  String iterator(String stream, int shard, String type) {
    return iterator(stream, shard, r -> r.shardIteratorType(type));
  }

  String iterator(String stream, int shard, Consumer<GetShardIteratorRequest.Builder> position) {
    return next()
        .getShardIterator(r -> position.accept(r.streamName(stream).shardId(shardId(shard))))
        .shardIterator();
  }

  GetRecordsResponse read(String iterator) {
    return next().getRecords(r -> r.shardIterator(iterator));
  }

  /** All records from an iterator to the shard's end or its newest record. */
  List<Record> records(String iterator) {
    List<Record> records = new ArrayList<>();
    for (String next = iterator; next != null; ) {
      GetRecordsResponse page = read(next);
      records.addAll(page.records());
      next = page.millisBehindLatest() == 0 ? null : page.nextShardIterator();
    }
    return records;
  }

  List<String> texts(String iterator) {
    return records(iterator).stream().map(record -> record.data().asUtf8String()).toList();
  }

  static String arn(String stream) {
    return "arn:aws:kinesis:us-east-1:" + ACCOUNT + ":stream/" + stream;
  }

  static String shardId(int index) {
    return "shardId-%012d".formatted(index);
  }

  static SdkBytes bytes(String text) {
    return SdkBytes.fromUtf8String(text);
  }

  static PutRecordsRequestEntry entry(String key, SdkBytes data) {
    return PutRecordsRequestEntry.builder().partitionKey(key).data(data).build();
  }

  static SdkBytes zeros(int length) {
    return SdkBytes.fromByteArrayUnsafe(new byte[length]);
  }

  /** Asserts that a call fails with this code and the status 400, and goes on with its message. */
  static AbstractStringAssert<?> refused(String code, ThrowingCallable call) {
    KinesisException error = catchThrowableOfType(KinesisException.class, call);
    assertThat(error).as("the error " + code).isNotNull();
    assertThat(error.awsErrorDetails().errorCode()).as(error.getMessage()).isEqualTo(code);
    assertThat(error.statusCode()).isEqualTo(400);
    return assertThat(error.awsErrorDetails().errorMessage());
  }

  static AbstractStringAssert<?> invalid(ThrowingCallable call) {
    return refused("InvalidArgumentException", call);
  }

  static AbstractStringAssert<?> notFound(ThrowingCallable call) {
    return refused("ResourceNotFoundException", call);
  }
}
