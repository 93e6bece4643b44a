package io.tern.conformance.firehose;

import static io.tern.conformance.firehose.Firehose.BUCKET;
import static io.tern.conformance.firehose.Firehose.ROLE;
import static io.tern.conformance.firehose.Firehose.fromStream;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.AwsClients;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import io.tern.client.TernClient;
import io.tern.kinesis.Minio;
import io.tern.node.config.DeliveryConfig.Credentials;
import io.tern.node.outbound.Bucket;
import io.tern.node.outbound.BucketListing;
import io.tern.proto.console.ConsoleGrpc;
import io.tern.proto.console.ListDeliveryStreamStatsRequest;
import io.tern.proto.console.ReaderStats;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.firehose.FirehoseClient;
import software.amazon.awssdk.services.firehose.model.Processor;
import software.amazon.awssdk.services.firehose.model.ProcessorParameter;
import software.amazon.awssdk.services.firehose.model.PutRecordBatchResponseEntry;
import software.amazon.awssdk.services.kinesis.KinesisClient;
import software.amazon.awssdk.services.kinesis.model.PutRecordsRequestEntry;
import software.amazon.awssdk.services.kinesis.model.PutRecordsResultEntry;

/**
 * Records pass through three delivery streams into MinIO while nodes are killed and the store is
 * down. The properties tern.firehose.records and tern.firehose.outageSeconds set the size.
 */
@Tag("connectors")
class ExactlyOnceTest {
  private static final int RECORDS = Integer.getInteger("tern.firehose.records", 200_000);
  private static final int OUTAGE_SECONDS = Integer.getInteger("tern.firehose.outageSeconds", 20);
  private static final int BATCH = 500;
  private static final int PREFIXES = 500;
  private static final Duration WITHIN = Duration.ofMinutes(10);
  private static final Pattern NUMBER =
      Pattern.compile("\\{\"n\":(\\d+),\"p\":(\\d+),\"text\":\"x{100}\"}");

  private final Minio minio;

  /**
   * A record is never sent twice: one whose fate is unknown is replaced by one with a new number.
   */
  private final BitSet inStream = new BitSet();

  private final BitSet putDirectly = new BitSet();
  private int numbers;

  ExactlyOnceTest(@TempDir Path folder) {
    this.minio = new Minio(folder);
  }

  @AfterEach
  void stop() {
    minio.close();
  }

  @Test
  void theBucketHoldsEachRecordOnce() throws IOException {
    var _ = minio.create();
    String store = URI.create(minio.url).resolve("/").toString();
    Credentials key =
        new Credentials(
            Minio.ENVIRONMENT.getOrDefault("AWS_ACCESS_KEY_ID", ""),
            Minio.ENVIRONMENT.getOrDefault("AWS_SECRET_ACCESS_KEY", ""),
            "us-east-1");
    ClusterSpec spec =
        ClusterSpec.ofNodes("firehose-once", 3)
            .partitions(3)
            .heap("512m")
            .withFlags(
                "--firehose-store=" + store,
                "--firehose-store-buckets=streams",
                "--delivery-access-key=" + key.accessKey(),
                "--delivery-secret-key=" + key.secretKey());
    try (TernCluster cluster = TernCluster.start(spec)) {
      create(cluster);
      writeThroughFaults(cluster);
      Bucket bucket = new Bucket(store + "streams", () -> key, WITHIN, null);
      verify(cluster, bucket, "direct", putDirectly);
      verify(cluster, bucket, "plain", inStream);
      assertThat(verify(cluster, bucket, "partitioned", inStream)).hasSize(PREFIXES);
      assertThat(bucket.list("errors/", "").names()).isEmpty();
      for (NodeProcess node : cluster.nodes()) {
        assertThat(node.isAlive()).isTrue();
        assertThat(Files.readString(node.log())).doesNotContain("OutOfMemoryError");
      }
    }
  }

  private static void create(TernCluster cluster) {
    try (KinesisClient kinesis =
        AwsClients.client(KinesisClient.builder(), cluster.endpoints().getFirst())) {
      kinesis.createStream(r -> r.streamName("source").shardCount(3));
    }
    Firehose firehose = new Firehose(cluster.endpoints(), "test");
    for (String name : List.of("direct", "plain")) {
      firehose.create(
          name,
          r -> {
            r.extendedS3DestinationConfiguration(s3 ->
                s3.roleARN(ROLE)
                    .bucketARN(BUCKET)
                    .prefix(name + "/")
                    .bufferingHints(hints -> hints.sizeInMBs(1).intervalInSeconds(1)));
            if (name.equals("plain")) {
              fromStream("source").accept(r);
            }
          });
    }
    Processor query =
        Processor.builder()
            .type("MetadataExtraction")
            .parameters(
                ProcessorParameter.builder()
                    .parameterName("MetadataExtractionQuery")
                    .parameterValue("{p:.p}")
                    .build(),
                ProcessorParameter.builder()
                    .parameterName("JsonParsingEngine")
                    .parameterValue("JQ-1.6")
                    .build())
            .build();
    firehose.create(
        "partitioned",
        fromStream("source")
            .andThen(r ->
                r.extendedS3DestinationConfiguration(s3 ->
                    s3.roleARN(ROLE)
                        .bucketARN(BUCKET)
                        .prefix("partitioned/!{partitionKeyFromQuery:p}/")
                        .errorOutputPrefix("errors/")
                        .bufferingHints(hints -> hints.sizeInMBs(64).intervalInSeconds(60))
                        .dynamicPartitioningConfiguration(d ->
                            d.enabled(true).retryOptions(retry -> retry.durationInSeconds(7_200)))
                        .processingConfiguration(p -> p.enabled(true).processors(query)))));
  }

  /** Each node is killed twice, so every leader is: before, during and right after the outage. */
  private void writeThroughFaults(TernCluster cluster) throws IOException {
    long outageEndNanos = 0;
    write(cluster.node(0), RECORDS / 7);
    for (int step = 1; step <= 6; step++) {
      if (step == 2) {
        minio.kill();
        outageEndNanos = System.nanoTime() + Duration.ofSeconds(OUTAGE_SECONDS).toNanos();
      } else if (step == 4) {
        long endNanos = outageEndNanos;
        await().atMost(WITHIN).until(() -> System.nanoTime() - endNanos >= 0);
        minio.start();
      }
      NodeProcess node = cluster.node(step % 3);
      node.kill();
      write(cluster.node((step + 1) % 3), RECORDS / 7 * step + RECORDS / 14);
      node.start();
      write(cluster.node((step + 2) % 3), step == 6 ? RECORDS : RECORDS / 7 * (step + 1));
      node.awaitReady();
      System.out.printf(
          "%tT node %d is back; %d records so far%n",
          LocalTime.now(ZoneOffset.UTC), step % 3, inStream.cardinality());
    }
  }

  /** Writes until the stream has acknowledged that many records, and direct put a quarter. */
  private void write(NodeProcess node, int acknowledged) {
    URI endpoint = node.address().endpoint();
    try (KinesisClient kinesis =
            AwsClients.client(
                KinesisClient.builder()
                    .overrideConfiguration(c -> c.retryStrategy(AwsRetryStrategy.doNotRetry())),
                endpoint);
        FirehoseClient firehose =
            AwsClients.client(
                FirehoseClient.builder()
                    .overrideConfiguration(c -> c.retryStrategy(AwsRetryStrategy.doNotRetry())),
                endpoint)) {
      await()
          .atMost(WITHIN)
          .pollInSameThread()
          .pollInterval(Duration.ofMillis(1))
          .ignoreExceptionsInstanceOf(SdkException.class)
          .until(() -> {
            if (putDirectly.cardinality() < inStream.cardinality() / 4) {
              putDirectly(firehose);
            }
            putToStream(kinesis);
            return inStream.cardinality() >= acknowledged;
          });
    }
  }

  private void putToStream(KinesisClient kinesis) {
    List<Integer> batch = nextNumbers();
    List<PutRecordsRequestEntry> entries =
        batch.stream()
            .map(n ->
                PutRecordsRequestEntry.builder()
                    .partitionKey("k" + n)
                    .data(SdkBytes.fromUtf8String(line(n)))
                    .build())
            .toList();
    List<PutRecordsResultEntry> results =
        kinesis.putRecords(r -> r.streamName("source").records(entries)).records();
    for (int i = 0; i < BATCH; i++) {
      inStream.set(batch.get(i), results.get(i).errorCode() == null);
    }
  }

  private void putDirectly(FirehoseClient firehose) {
    List<Integer> batch = nextNumbers();
    List<PutRecordBatchResponseEntry> results =
        firehose
            .putRecordBatch(r ->
                r.deliveryStreamName("direct")
                    .records(batch.stream().map(n -> Firehose.record(line(n))).toList()))
            .requestResponses();
    for (int i = 0; i < BATCH; i++) {
      putDirectly.set(batch.get(i), results.get(i).errorCode() == null);
    }
  }

  private List<Integer> nextNumbers() {
    numbers += BATCH;
    return IntStream.range(numbers - BATCH, numbers).boxed().toList();
  }

  private static String line(int number) {
    return "{\"n\":"
        + number
        + ",\"p\":"
        + number % PREFIXES
        + ",\"text\":\""
        + "x".repeat(100)
        + "\"}\n";
  }

  /** Reads all objects of a delivery stream once it has nothing left, and returns their folders. */
  private static Set<String> verify(
      TernCluster cluster, Bucket bucket, String name, BitSet acknowledged) throws IOException {
    ReaderStats stats = awaitDelivered(cluster, name, acknowledged.cardinality());
    List<String> objects = new ArrayList<>();
    String token = "";
    do {
      BucketListing page = bucket.list(name + "/", token);
      objects.addAll(page.names());
      token = page.next();
    } while (!token.isEmpty());
    BitSet found = new BitSet();
    for (String object : objects) {
      add(object, new String(bucket.get(object, 128 << 20), UTF_8), found);
    }
    System.out.printf(
        "%s: %d records acknowledged, %d found once each in %d objects%n",
        name, acknowledged.cardinality(), found.cardinality(), objects.size());
    assertThat(acknowledged.stream().filter(number -> !found.get(number)).limit(10))
        .as("lost")
        .isEmpty();
    assertThat(stats.getDeliveredRecords()).isEqualTo(found.cardinality());
    return objects.stream().map(object -> object.split("/", -1)[1]).collect(Collectors.toSet());
  }

  private static ReaderStats awaitDelivered(TernCluster cluster, String name, int records) {
    ListDeliveryStreamStatsRequest request =
        ListDeliveryStreamStatsRequest.newBuilder().setName(name).build();
    try (TernClient client = TernClient.builder().endpoints(cluster.grpcTargets()).build()) {
      return await()
          .atMost(WITHIN)
          .pollInSameThread()
          .pollInterval(Duration.ofSeconds(1))
          .until(
              () ->
                  client
                      .call(ConsoleGrpc.getListDeliveryStreamStatsMethod(), request)
                      .getDeliveryStreams(0)
                      .getReader(),
              stats ->
                  !stats.getIncomplete()
                      && stats.getRecordsBehind() == 0
                      && stats.getDeliveredRecords() >= records);
    }
  }

  private static void add(String object, String content, BitSet found) {
    for (String line : content.lines().toList()) {
      Matcher record = NUMBER.matcher(line);
      int number = record.matches() ? Integer.parseInt(record.group(1)) : -1;
      if (number < 0
          || found.get(number)
          || (object.startsWith("partitioned/")
              && !object.startsWith("partitioned/" + record.group(2) + "/"))) {
        throw new AssertionError("damaged, repeated or misplaced in " + object + ": " + line);
      }
      found.set(number);
    }
  }
}
