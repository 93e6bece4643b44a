package io.tern.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.SdkClient;
import io.tern.chaos.SnsSdkClient;
import io.tern.chaos.TernCluster;
import io.tern.conformance.sns.WebReceiver;
import io.tern.monitoring.TraceCollector.Seen;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;

/**
 * What a collector of traces is sent by a cluster. No request begins a trace by itself here, so
 * that each span is one which a caller asked for.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("console")
class TraceTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final String CALLER = "00f067aa0ba902b7";

  private final TraceCollector collector;
  private final WebReceiver web = WebReceiver.start();
  private final TernCluster cluster;
  private final SqsClient sqs;
  private final SnsClient sns;

  TraceTest() throws IOException {
    collector = new TraceCollector();
    cluster =
        TernCluster.start(
            ClusterSpec.ofNodes("traces", 3)
                .relaxed()
                .deliversToLoopback()
                .withFlags("--trace-endpoint", collector.url(), "--trace-sampling-ratio", "0"));
    sqs = SdkClient.patient(cluster.endpoints().get(0));
    sns = SnsSdkClient.of(cluster.endpoints().get(1));
  }

  @BeforeAll
  void waitForTheCluster() {
    cluster.nodes().forEach(NodeProcess::awaitReady);
  }

  @AfterAll
  void end() {
    sqs.close();
    sns.close();
    cluster.close();
    web.close();
    collector.close();
  }

  @Test
  void fromPublishToReceiveIsOneTrace() throws Exception {
    String trace = "4bf92f3577b34da6a3ce929d0e0e4736";
    String topic = sns.createTopic(r -> r.name("drinks")).topicArn();
    String tea = subscribedQueue(topic, "tea");
    subscribedQueue(topic, "coffee");
    subscribedPage(topic, "/tea");

    sns.publish(r ->
        r.topicArn(topic)
            .message("a cup")
            .messageAttributes(Map.of("drink", text("tea")))
            .overrideConfiguration(w3c(trace, true)));

    Message message = receive(tea);
    assertThat(message.attributes()).doesNotContainKey(MessageSystemAttributeName.AWS_TRACE_HEADER);
    await("spans").atMost(PATIENCE).until(() -> collector.of(trace).size() == 4);
    Seen publish = span(trace, "Publish drinks");
    assertThat(publish.parent()).isEqualTo(CALLER);
    assertThat(publish.attribute("messaging.system")).isEqualTo("aws.sns");
    Seen fanOut = span(trace, "FanOut drinks");
    assertThat(fanOut.parent()).isEqualTo(publish.id());
    assertThat(fanOut.attribute("tern.fan_out.targets")).isEqualTo("2");
    assertThat(fanOut.attribute("tern.fan_out.filtered_out")).isEqualTo("1");
    Seen received = span(trace, "ReceiveMessage tea");
    assertThat(received.parent()).isEqualTo(publish.id());
    assertThat(received.attribute("messaging.message.id")).isEqualTo(message.messageId());
    Seen delivered = span(trace, "Deliver drinks");
    assertThat(delivered.parent()).isEqualTo(publish.id());
    WebReceiver.Request request = web.next("/tea");
    assertThat(request.header("traceparent"))
        .isEqualTo("00-" + trace + "-" + delivered.id() + "-01");
    assertThat(request.header("X-Amzn-Trace-Id")).isEmpty();
    assertThat(metrics(cluster.node(1))).containsPattern("operation=\"Publish\".* # .*" + trace);
  }

  @Test
  void theHeaderOfAwsIsContinuedAndStaysAsItWasGiven() {
    String header = "Root=1-5759e988-bd862e3fe1be46a994272793;Parent=53995c3f42cd8ad8;Sampled=1";
    String trace = "5759e988bd862e3fe1be46a994272793";
    String queue = sqs.createQueue(r -> r.queueName("aws")).queueUrl();

    sqs.sendMessage(r ->
        r.queueUrl(queue)
            .messageBody("tea")
            .overrideConfiguration(o -> o.putHeader("X-Amzn-Trace-Id", header)));

    assertThat(receive(queue).attributes())
        .containsEntry(MessageSystemAttributeName.AWS_TRACE_HEADER, header);
    await("spans").atMost(PATIENCE).until(() -> collector.of(trace).size() == 2);
    Seen sent = span(trace, "SendMessage aws");
    assertThat(sent.parent()).isEqualTo("53995c3f42cd8ad8");
    assertThat(sent.attribute("messaging.system")).isEqualTo("aws_sqs");
    assertThat(span(trace, "ReceiveMessage aws").parent()).isEqualTo(sent.id());
  }

  @Test
  void aCallerWhoSamplesNothingIsLeftAlone() {
    String unseen = "11111111111111111111111111111111";
    String seen = "22222222222222222222222222222222";
    String queue = sqs.createQueue(r -> r.queueName("quiet")).queueUrl();

    for (String trace : List.of(unseen, seen)) {
      sqs.sendMessage(r ->
          r.queueUrl(queue)
              .messageBody("tea")
              .overrideConfiguration(w3c(trace, trace.equals(seen))));
      receive(queue);
    }

    // Spans come in the order in which they ended: those of the first would be here by now.
    await("spans").atMost(PATIENCE).until(() -> collector.of(seen).size() == 2);
    assertThat(collector.of(unseen)).isEmpty();
  }

  private Seen span(String trace, String name) {
    return collector.of(trace).stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new AssertionError(name + " is not in " + collector.of(trace)));
  }

  /** A queue for one drink only. */
  private String subscribedQueue(String topic, String drink) {
    String url = sqs.createQueue(r -> r.queueName(drink)).queueUrl();
    subscribe(topic, "sqs", topic.replace(":sns:", ":sqs:").replace("drinks", drink), drink);
    return url;
  }

  private void subscribedPage(String topic, String path) {
    subscribe(topic, "http", web.url(path), "tea");
    String token = web.next(path).text("Token");
    sns.confirmSubscription(r -> r.topicArn(topic).token(token));
  }

  private void subscribe(String topic, String protocol, String endpoint, String drink) {
    sns.subscribe(r ->
        r.topicArn(topic)
            .protocol(protocol)
            .endpoint(endpoint)
            .attributes(Map.of("FilterPolicy", "{\"drink\": [\"" + drink + "\"]}")));
  }

  private Message receive(String queue) {
    return sqs.receiveMessage(r ->
            r.queueUrl(queue)
                .waitTimeSeconds(20)
                .messageSystemAttributeNames(MessageSystemAttributeName.ALL))
        .messages()
        .getFirst();
  }

  private static MessageAttributeValue text(String value) {
    return MessageAttributeValue.builder().dataType("String").stringValue(value).build();
  }

  private static AwsRequestOverrideConfiguration w3c(String trace, boolean isSampled) {
    return AwsRequestOverrideConfiguration.builder()
        .putHeader("traceparent", "00-" + trace + "-" + CALLER + (isSampled ? "-01" : "-00"))
        .build();
  }

  private static String metrics(NodeProcess node) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(node.address().admin("/metrics"))
            .header("Accept", "application/openmetrics-text; version=1.0.0")
            .build();
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(request, BodyHandlers.ofString()).body();
    }
  }
}
