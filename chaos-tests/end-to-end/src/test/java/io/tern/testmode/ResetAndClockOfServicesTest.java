package io.tern.testmode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.tern.functions.FunctionServer;
import io.tern.functions.Lambda;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.KeyType;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;
import software.amazon.awssdk.services.firehose.FirehoseClient;
import software.amazon.awssdk.services.kinesis.KinesisClient;
import software.amazon.awssdk.services.kinesis.model.KinesisException;
import software.amazon.awssdk.services.kinesis.model.ShardIteratorType;

/** Reset and clock for streams, delivery streams, lease tables and IAM. */
@Tag("clients")
class ResetAndClockOfServicesTest {
  @TempDir private static Path folder;
  private static TestNode node;
  private static KinesisClient kinesis;
  private static DynamoDbClient tables;

  @BeforeAll
  static void start() throws Exception {
    Path definitions =
        Files.writeString(
            folder.resolve("tern.yaml"), "format: tern\nstreams: {clicks: {shards: 1}}");
    node =
        new TestNode(
            folder, "--definitions", definitions.toString(), "--delivery-allow", "127.0.0.1");
    kinesis = node.client(KinesisClient.builder());
    tables = node.client(DynamoDbClient.builder());
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @BeforeEach
  void reset() {
    node.reset();
  }

  @Test
  void aResetRemovesMappingsAndTheClockEndsAWindow() {
    Lambda lambda = Lambda.at(URI.create(node.endpoint()));
    try (FunctionServer functions = new FunctionServer()) {
      Lambda.Recording function = new Lambda.Recording(_ -> FunctionServer.Response.SUCCESS);
      String queue = lambda.queue("mapped");
      lambda.map(
          queue, functions.define("f", function), r -> r.maximumBatchingWindowInSeconds(300));
      lambda.send(queue, "tea");
      Lambda.until(() -> node.advance("5m") != null && !function.calls().isEmpty());

      node.reset();

      assertThat(lambda.api().listEventSourceMappings().eventSourceMappings()).isEmpty();
      lambda.send(lambda.queue("mapped"), "coffee");
      assertThat(lambda.receive(queue, 1)).containsExactly("coffee");
    }
  }

  @Test
  void aResetEmptiesStreams() {
    put("old");
    String iterator = fromTheOldestRecord();
    kinesis.createStream(stream -> stream.streamName("extra").shardCount(1));
    kinesis.increaseStreamRetentionPeriod(
        stream -> stream.streamName("clicks").retentionPeriodHours(48));

    node.reset();
    put("new");

    assertThat(kinesis.listStreams().streamNames()).containsExactly("clicks");
    assertThat(
            kinesis
                .describeStreamSummary(stream -> stream.streamName("clicks"))
                .streamDescriptionSummary()
                .retentionPeriodHours())
        .isEqualTo(24);
    assertThat(read(fromTheOldestRecord())).containsExactly("new");
    assertThatThrownBy(() -> read(iterator)).isInstanceOf(KinesisException.class);
  }

  @Test
  void aResetDeletesDeliveryStreams() {
    try (FirehoseClient firehose = node.client(FirehoseClient.builder())) {
      firehose.createDeliveryStream(stream ->
          stream
              .deliveryStreamName("logs")
              .extendedS3DestinationConfiguration(s3 ->
                  s3.roleARN("arn:aws:iam::000000000000:role/r").bucketARN("arn:aws:s3:::logs")));
      Runnable put =
          () ->
              firehose.putRecord(to ->
                  to.deliveryStreamName("logs")
                      .record(record -> record.data(SdkBytes.fromUtf8String("a"))));
      put.run();

      node.reset();

      assertThat(firehose.listDeliveryStreams().deliveryStreamNames()).isEmpty();
      assertThatThrownBy(put::run).hasMessageContaining("not found");
    }
  }

  @Test
  void recordsExpire() {
    put("first");
    node.advance("23h");
    put("second");
    assertThat(read(fromTheOldestRecord())).containsExactly("first", "second");
    node.advance("61m");
    assertThat(read(fromTheOldestRecord())).containsExactly("second");
  }

  private static void put(String text) {
    kinesis.putRecord(
        to -> to.streamName("clicks").partitionKey("k").data(SdkBytes.fromUtf8String(text)));
  }

  private static String fromTheOldestRecord() {
    return kinesis
        .getShardIterator(of ->
            of.streamName("clicks")
                .shardId("shardId-000000000000")
                .shardIteratorType(ShardIteratorType.TRIM_HORIZON))
        .shardIterator();
  }

  private static List<String> read(String iterator) {
    return kinesis.getRecords(from -> from.shardIterator(iterator)).records().stream()
        .map(each -> each.data().asUtf8String())
        .toList();
  }

  @Test
  void aResetRemovesTablesAndTheTokensOfTransactions() {
    TransactWriteItem put =
        TransactWriteItem.builder()
            .put(to -> to.tableName("leases").item(Map.of("id", AttributeValue.fromS("a"))))
            .build();
    for (int test = 0; test < 2; test++) {
      createTable();
      assertThat(items()).isZero();
      tables.transactWriteItems(all -> all.clientRequestToken("same").transactItems(put));
      assertThat(items()).isOne();
      node.reset();
      assertThat(tables.listTables().tableNames()).isEmpty();
    }
  }

  @Test
  void itemsExpire() {
    createTable();
    tables.updateTimeToLive(of ->
        of.tableName("leases")
            .timeToLiveSpecification(ttl -> ttl.enabled(true).attributeName("ends")));
    Instant ends =
        Instant.parse(node.control("GET", "clock").get("now").asText()).plus(Duration.ofHours(2));
    tables.putItem(to ->
        to.tableName("leases")
            .item(
                Map.of(
                    "id",
                    AttributeValue.fromS("a"),
                    "ends",
                    AttributeValue.fromN(Long.toString(ends.getEpochSecond())))));
    node.advance("1h");
    assertThat(items()).isOne();
    node.advance("61m");
    assertThat(items()).isZero();
  }

  @Test
  void aResetRemovesIamEntities() {
    for (int test = 0; test < 2; test++) {
      iam("CreateGroup&GroupName=workers");
      iam("CreateUser&UserName=worker");
      iam("CreateAccessKey&UserName=worker");
      assertThat(iam("ListUsers")).contains("worker");
      assertThat(iam("ListAccessKeys&UserName=worker")).containsOnlyOnce("<AccessKeyId>");
      node.reset();
      assertThat(iam("ListUsers") + iam("ListGroups")).doesNotContain("worker");
    }
  }

  @CanIgnoreReturnValue
  private static String iam(String action) {
    HttpResponse<String> answer = node.request("POST", "/?Version=2010-05-08&Action=" + action);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return answer.body();
  }

  private static void createTable() {
    tables.createTable(table ->
        table
            .tableName("leases")
            .billingMode(BillingMode.PAY_PER_REQUEST)
            .keySchema(KeySchemaElement.builder().attributeName("id").keyType(KeyType.HASH).build())
            .attributeDefinitions(
                AttributeDefinition.builder()
                    .attributeName("id")
                    .attributeType(ScalarAttributeType.S)
                    .build()));
  }

  private static int items() {
    return tables.scan(of -> of.tableName("leases")).count();
  }
}
