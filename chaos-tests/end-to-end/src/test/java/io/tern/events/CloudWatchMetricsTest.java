package io.tern.events;

import static io.tern.events.AlarmClients.VISIBLE;
import static io.tern.events.AlarmClients.metric;
import static io.tern.events.AlarmClients.ofQueue;
import static io.tern.events.AlarmClients.query;
import static io.tern.events.EventClients.WITHIN;
import static io.tern.events.EventClients.arn;
import static io.tern.events.EventClients.url;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.AwsClients;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.cloudwatch.CloudWatchClient;
import software.amazon.awssdk.services.cloudwatch.model.Datapoint;
import software.amazon.awssdk.services.cloudwatch.model.GetMetricDataRequest;
import software.amazon.awssdk.services.cloudwatch.model.InvalidNextTokenException;
import software.amazon.awssdk.services.cloudwatch.model.Metric;
import software.amazon.awssdk.services.cloudwatch.model.MetricDataQuery;
import software.amazon.awssdk.services.cloudwatch.model.MetricDataResult;
import software.amazon.awssdk.services.cloudwatch.model.MetricDatum;
import software.amazon.awssdk.services.cloudwatch.model.Statistic;
import software.amazon.awssdk.services.kinesis.KinesisClient;

/** CloudWatch metrics through the AWS SDK, with the clock of the test mode and 256 MB of heap. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CloudWatchMetricsTest {
  private final TimedNode node = new TimedNode();
  private final EventClients aws = node.aws;
  private final AlarmClients watch = node.watch;
  private final CloudWatchClient client = watch.cloudWatch();

  @BeforeEach
  void reset() {
    node.reset();
    node.endMinute();
  }

  @AfterAll
  void stop() {
    node.close();
  }

  private void send(String queue) {
    aws.sqs().sendMessage(r -> r.queueUrl(url(queue)).messageBody("Hello"));
  }

  private List<Double> sums(String namespace, String dimension, String... metrics) {
    return Stream.of(metrics)
        .map(name -> watch.sum(metric(namespace, name, dimension, "q"), node.now()))
        .toList();
  }

  @Test
  void aSpreadQueueHasOneGaugeSampleAMinuteAndExactSums() {
    aws.sqs()
        .createQueue(r -> r.queueName("q").attributesWithStrings(Map.of("TernPartitions", "3")));
    assertThat(watch.values(ofQueue("q", "NumberOfMessagesSent"), "Sum", node.now())).isEmpty();
    IntStream.range(0, 30).forEach(_ -> send("q"));
    node.endMinute();
    send("q");

    assertThat(watch.values(ofQueue("q", VISIBLE), "Sum", node.now())).startsWith(31.0, 30.0);
    assertThat(watch.values(ofQueue("q", VISIBLE), "SampleCount", node.now())).containsOnly(1.0);
    assertThat(watch.values(ofQueue("q", "SentMessageSize"), "Maximum", node.now()))
        .containsOnly(5.0);
    assertThat(aws.take("q")).hasSize(31);
    node.advance(Duration.ofMinutes(6));

    assertThat(
            sums(
                "AWS/SQS",
                "QueueName",
                "NumberOfMessagesSent",
                "NumberOfMessagesReceived",
                "NumberOfMessagesDeleted"))
        .containsOnly(31.0);
    assertThat(watch.values(ofQueue("q", VISIBLE), "Sum", node.now())).startsWith(0.0, 0.0);
    assertThat(watch.values(ofQueue("q", "NumberOfMessagesSent"), "Sum", node.now()))
        .startsWith(0.0);
  }

  @Test
  void aQueueThatMovesKeepsItsHistoryAndCountsBothParts() {
    var _ = aws.queue("q");
    assertThat(watch.values(ofQueue("q", "NumberOfMessagesSent"), "Sum", node.now())).isEmpty();
    node.tern("queue", "place", "q", "--partition=1");
    send("q");
    node.endMinute();
    send("q");
    node.endMinute();

    node.tern("queue", "place", "q", "--partition=2");
    send("q");
    node.endMinute();

    assertThat(watch.values(ofQueue("q", VISIBLE), "Sum", node.now())).endsWith(3.0, 2.0, 1.0);
    assertThat(watch.values(ofQueue("q", VISIBLE), "SampleCount", node.now())).containsOnly(1.0);
    assertThat(sums("AWS/SQS", "QueueName", "NumberOfMessagesSent")).containsExactly(3.0);
  }

  @Test
  void aTopicCountsEveryKindOfSubscriber() {
    String topic = watch.topicFor(aws.queue("q"));
    watch
        .sns()
        .subscribe(r ->
            r.topicArn(topic)
                .protocol("sqs")
                .endpoint(aws.queue("picky"))
                .attributes(Map.of("FilterPolicy", "{\"a\":[1]}")));
    watch
        .sns()
        .subscribe(r -> r.topicArn(topic).protocol("lambda").endpoint(arn("lambda", "function:f")));
    watch.sns().publish(r -> r.topicArn(topic).message("Hello"));
    node.endMinute();

    assertThat(
            sums(
                "AWS/SNS",
                "TopicName",
                "NumberOfMessagesPublished",
                "PublishSize",
                "NumberOfNotificationsDelivered",
                "NumberOfNotificationsFilteredOut",
                "NumberOfNotificationsFilteredOut-NoMessageAttributes",
                "NumberOfNotificationsFailed"))
        .containsExactly(1.0, 5.0, 2.0, 1.0, 1.0, 0.0);
  }

  @Test
  void streamsAndDeliveryStreamsAreCounted() {
    node.tern("stream", "create", "q", "--shards=1");
    node.tern("firehose", "create", "q", "--bucket=lake");
    node.tern("firehose", "put", "q", "Hello");
    try (KinesisClient kinesis =
        AwsClients.client(KinesisClient.builder(), node.endpoint, AwsClients.key("test"))) {
      String shard =
          kinesis
              .putRecord(
                  r -> r.streamName("q").partitionKey("k").data(SdkBytes.fromUtf8String("Hello")))
              .shardId();
      String iterator =
          kinesis
              .getShardIterator(
                  r -> r.streamName("q").shardId(shard).shardIteratorType("TRIM_HORIZON"))
              .shardIterator();
      kinesis.getRecords(r -> r.shardIterator(iterator));
    }
    node.advance(Duration.ofMinutes(6));

    assertThat(
            sums(
                "AWS/Kinesis",
                "StreamName",
                "IncomingRecords",
                "IncomingBytes",
                "GetRecords.Records"))
        .containsExactly(1.0, 6.0, 1.0);
    await()
        .atMost(WITHIN)
        .untilAsserted(() ->
            assertThat(
                    sums(
                        "AWS/Firehose",
                        "DeliveryStreamName",
                        "IncomingRecords",
                        "DeliveryToS3.Records"))
                .containsOnly(1.0));
  }

  /** KEDA's window ends at the last period boundary, and it takes the first value. */
  @Test
  void kedasFirstRequestFindsTheMinuteThatHasJustEnded() {
    var _ = aws.queue("q");
    send("q");
    node.advance(Duration.ofMinutes(3));
    Instant end = node.now().truncatedTo(ChronoUnit.MINUTES);

    MetricDataResult age =
        client
            .getMetricData(r ->
                r.startTime(end.minusSeconds(300))
                    .endTime(end)
                    .scanBy("TimestampDescending")
                    .metricDataQueries(
                        query("c1", ofQueue("q", "ApproximateAgeOfOldestMessage"), "Maximum")
                            .copy(q -> q.returnData(true))))
            .metricDataResults()
            .getFirst();

    assertThat(age.timestamps()).startsWith(end.minusSeconds(60));
    assertThat(age.values().getFirst()).isGreaterThanOrEqualTo(180);
  }

  @Test
  void grafanasRequestsListAndSearchQueues() {
    IntStream.range(0, 45).forEach(i -> assertThat(aws.queue("q" + i)).isNotEmpty());
    send("q1");
    send("q2");

    assertThat(client.listMetricsPaginator(r -> r.namespace("AWS/SQS")).metrics())
        .hasSize(45 * 13)
        .doesNotHaveDuplicates();
    for (String terms :
        List.of(
            "{\"AWS/SQS\",\"QueueName\"} %s",
            "Namespace=\"AWS/SQS\" %s \"QueueName\"",
            "{\"AWS/SQS\",\"QueueName\"} %s \"QueueName\"=(\"q1\" OR \"q2\")")) {
      MetricDataQuery search =
          MetricDataQuery.builder()
              .id("queryA")
              .returnData(true)
              .label("${LABEL}|&|${PROP('Dim.QueueName')}")
              .expression(
                  "REMOVE_EMPTY(SEARCH('"
                      + terms.formatted("MetricName=\"NumberOfMessagesSent\"")
                      + "', 'Sum', 3600))")
              .build();
      assertThat(
              client
                  .getMetricData(
                      lastHour(search)
                          .scanBy("TimestampAscending")
                          .labelOptions(l -> l.timezone("+0100"))
                          .build())
                  .metricDataResults())
          .map(each -> each.label() + each.values())
          .containsExactly("q1|&|q1[1.0]", "q2|&|q2[1.0]");
    }
  }

  private GetMetricDataRequest.Builder lastHour(MetricDataQuery... queries) {
    return GetMetricDataRequest.builder()
        .metricDataQueries(queries)
        .startTime(node.now().minusSeconds(3_600))
        .endTime(node.now().plusSeconds(1));
  }

  private static MetricDatum.Builder sale(String till) {
    return MetricDatum.builder().metricName("Sales").dimensions(sales(till).dimensions());
  }

  private static Metric sales(String till) {
    return metric("shop", "Sales", "Till", till);
  }

  private void put(MetricDatum.Builder datum) {
    client.putMetricData(r -> r.namespace("shop").metricData(datum.build()));
  }

  @Test
  void customDataKeepsItsUnitsApartAndIsPaged() {
    Instant start = node.now().minusSeconds(600).truncatedTo(ChronoUnit.MINUTES);
    put(sale("a").values(1.0, 10.0).counts(2.0, 4.0).unit("Count").timestamp(start));
    put(
        sale("a")
            .statisticValues(s -> s.sampleCount(2.0).sum(-8.0).minimum(-5.0).maximum(-3.0))
            .timestamp(start));
    IntStream.range(0, 5)
        .forEach(i -> put(sale("b").value((double) i).timestamp(start.plusSeconds(60L * i))));

    assertThat(
            client
                .getMetricStatistics(r ->
                    r.namespace("shop")
                        .metricName("Sales")
                        .dimensions(sales("a").dimensions())
                        .startTime(start)
                        .endTime(node.now())
                        .period(30)
                        .statistics(Statistic.AVERAGE, Statistic.MAXIMUM))
                .datapoints())
        .containsExactly(
            Datapoint.builder().timestamp(start).unit("Count").average(7.0).maximum(10.0).build(),
            Datapoint.builder().timestamp(start).unit("None").average(-4.0).maximum(-3.0).build());
    assertThat(
            client
                .getMetricDataPaginator(
                    lastHour(query("b", sales("b"), "Sum"), query("c", sales("c"), "Maximum"))
                        .maxDatapoints(3)
                        .build())
                .metricDataResults())
        .map(each -> each.label() + each.values() + each.statusCode())
        .containsExactly(
            "b Sum[4.0, 3.0, 2.0]PartialData",
            "c Maximum[]Complete",
            "b Sum[1.0, 0.0]Complete",
            "c Maximum[]Complete");
    node.reset();
    assertThat(client.listMetrics().metrics()).isEmpty();
  }

  @Test
  void mistakesGetAwsErrors() {
    assertThatThrownBy(() ->
            client.getMetricData(lastHour(query("a", sales("a"), "Sum")).nextToken("x").build()))
        .isInstanceOf(InvalidNextTokenException.class);
    assertThatThrownBy(() -> client.describeAlarms(r -> r.nextToken("x")))
        .isInstanceOf(InvalidNextTokenException.class);
    assertThatThrownBy(() -> put(sale("a").value(1.0).values(1.0)))
        .hasMessageStartingWith(
            "The parameters MetricData.member.1.Value and MetricData.member.1.Values are mutually exclusive");
    assertThatThrownBy(() -> put(sale("a").value(Double.POSITIVE_INFINITY)))
        .hasMessageContaining("MetricData.member.1.Value is invalid");
    assertThatThrownBy(() -> put(sale("a").value(1.0).timestamp(Instant.EPOCH)))
        .hasMessageContaining("past two weeks");
    assertThatThrownBy(() -> watch.values(sales("a"), "p99", node.now()))
        .hasMessageContaining("percentiles");
    assertThatThrownBy(() ->
            client.getMetricStatistics(r ->
                r.namespace("shop")
                    .metricName("Sales")
                    .startTime(Instant.EPOCH)
                    .endTime(Instant.ofEpochSecond(86_400))
                    .period(1)
                    .statistics(Statistic.SUM)))
        .hasMessageStartingWith("You have requested up to 86400 datapoints");
  }

  @Test
  void aFloodIsDroppedAndCountedAndHugeExpressionsAreRefused() {
    IntStream.range(0, 100)
        .parallel()
        .forEach(call ->
            client.putMetricData(r ->
                r.namespace("shop")
                    .metricData(
                        IntStream.range(0, 1_000)
                            .mapToObj(i -> sale(call + "-" + i).value(1.0).build())
                            .toList())));
    client.putMetricData(r -> r.namespace("AWS/SQS").metricData(sale("a").value(1.0).build()));

    node.awaitMetric("cloudwatch_dropped_points_total 90001");
    node.awaitMetric("cloudwatch_dropped_points_no_room_total 90000");
    assertThat(client.listMetricsPaginator().metrics().stream().distinct().count())
        .isEqualTo(10_000);
    Map.of(
            "(".repeat(2_000),
            "32 levels",
            "1+".repeat(2_000),
            "2048",
            "DIFF(TIME_SERIES(1))" + "+1".repeat(1_000),
            "too much data")
        .forEach(this::assertRefused);
  }

  private void assertRefused(String expression, String error) {
    var query = MetricDataQuery.builder().id("e").period(1).expression(expression).build();
    assertThatThrownBy(() -> client.getMetricData(lastHour(query).build()))
        .hasMessageContaining(error);
  }
}
