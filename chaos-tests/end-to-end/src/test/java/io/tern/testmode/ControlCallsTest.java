package io.tern.testmode;

import static io.tern.recording.RecordingServer.bodyOf;
import static io.tern.recording.RecordingServer.respond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.tern.commandline.Outcome;
import io.tern.commandline.Tern;
import io.tern.recording.RecordingServer;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.SqsException;

/** The control calls in detail, for queues and topics, over HTTP and with {@code tern test}. */
@Tag("clients")
class ControlCallsTest {
  private static final String ORDERS_ARN = "arn:aws:sqs:us-east-1:000000000000:orders";
  private static final String PEEK = "/_aws/sqs/messages";

  /** The bodies of the requests to a webhook that always fails. */
  private static final List<String> ATTEMPTS = new CopyOnWriteArrayList<>();

  @TempDir private static Path folder;
  private static TestNode node;
  private static RecordingServer webhook;
  private static SqsClient sqs;
  private static SnsClient sns;
  private static String orders;

  @BeforeAll
  static void start() throws Exception {
    webhook = RecordingServer.start();
    webhook.handle(
        "/",
        exchange -> {
          ATTEMPTS.add(bodyOf(exchange));
          respond(exchange, 503, "");
        });
    Path definitions =
        Files.writeString(folder.resolve("tern.yaml"), "format: tern\nqueues: {orders: {}}");
    node =
        new TestNode(
            folder, "--definitions", definitions.toString(), "--delivery-allow", "127.0.0.1");
    sqs = node.client(SqsClient.builder());
    sns = node.client(SnsClient.builder());
    orders = node.queueUrl("orders");
  }

  @AfterAll
  static void stop() {
    node.close();
    webhook.close();
  }

  @BeforeEach
  void reset() {
    node.reset();
    ATTEMPTS.clear();
  }

  @Test
  void theClockMovesByExactlyWhatIsAskedAndAResetLeavesIt() {
    long before = node.control("GET", "clock").get("offsetMillis").asLong();
    assertThat(node.advance("1234ms").get("offsetMillis").asLong()).isEqualTo(before + 1234);
    node.reset();
    assertThat(node.advance("2d").get("offsetMillis").asLong()).isEqualTo(before + 172_801_234);
  }

  @Test
  void anAdvanceWakesALongPoll() {
    sqs.sendMessage(to -> to.queueUrl(orders).messageBody("tea").delaySeconds(900));
    CompletableFuture<List<Message>> waiting = node.longPoll(sqs, "orders");
    node.advance("15m");
    assertThat(waiting.join()).extracting(Message::body).containsExactly("tea");
  }

  @Test
  void aLongPollGetsWhatRealTimeMakesVisibleAfterAnAdvance() {
    sqs.sendMessage(to -> to.queueUrl(orders).messageBody("tea").delaySeconds(900));
    CompletableFuture<List<Message>> waiting = node.longPoll(sqs, "orders");
    node.advance("897s");
    assertThat(waiting.join()).extracting(Message::body).containsExactly("tea");
  }

  @Test
  void messagesExpire() {
    sqs.sendMessage(to -> to.queueUrl(orders).messageBody("tea"));
    node.advance("95h");
    assertThat(node.peek("orders")).hasSize(1);
    node.advance("61m");
    assertThat(node.peek("orders")).isEmpty();
  }

  @Test
  void aTraceShowsExpiryWithoutARecordingUntilTheReset() {
    String id =
        sqs.sendMessage(to -> to.queueUrl(orders).messageBody("tea").delaySeconds(900)).messageId();
    assertThat(trace(id)).contains("delayed");
    node.advance("5d");
    assertThat(trace(id)).contains("expired").doesNotContain("warning");
    node.reset();
    assertThat(trace(id)).contains("copies found: 0");
  }

  @Test
  void aTraceShowsTheExpiryOfADeadLetter() {
    String policy = "{\"maxReceiveCount\":1,\"deadLetterTargetArn\":\"" + ORDERS_ARN + "\"}";
    String work =
        sqs.createQueue(
                to -> to.queueName("work").attributesWithStrings(Map.of("RedrivePolicy", policy)))
            .queueUrl();
    String id = sqs.sendMessage(to -> to.queueUrl(work).messageBody("tea")).messageId();
    sqs.receiveMessage(from -> from.queueUrl(work));
    node.advance("3d");
    sqs.receiveMessage(from -> from.queueUrl(work));
    node.advance("2d");
    assertThat(trace(id)).contains("dead-lettered", "expired").doesNotContain("deleted");
  }

  @Test
  void aTraceOfABodyFilterQuotesNoBody() {
    String topic = sns.createTopic(given -> given.name("drinks")).topicArn();
    Supplier<String> publish =
        () -> sns.publish(to -> to.topicArn(topic).message("{\"kind\":\"oolong\"}")).messageId();
    assertThat(trace(publish.get())).contains("no confirmed subscription");
    Map<String, String> filter =
        Map.of("FilterPolicyScope", "MessageBody", "FilterPolicy", "{\"kind\":[\"coffee\"]}");
    sns.subscribe(to -> to.topicArn(topic).protocol("sqs").endpoint(ORDERS_ARN).attributes(filter));
    assertThat(trace(publish.get())).contains("filtered-out", "coffee").doesNotContain("oolong");
  }

  private static String trace(String id) {
    return Tern.inProcess("127.0.0.1:" + node.ready().get("grpcPort"))
        .run("trace", id)
        .done()
        .out();
  }

  @Test
  void anAdvanceMakesEveryRetryOnItsWay() {
    publishToTheWebhook();
    node.advance("19m");
    assertThat(attemptsWith("boils")).isEqualTo(2);
    assertThat(node.peek("orders")).isEmpty();

    node.advance("31m");
    assertThat(attemptsWith("boils")).isEqualTo(6);
    assertThat(node.peek("orders")).hasSize(1);
    assertThat(attemptsWith("SubscriptionConfirmation")).isEqualTo(4);
  }

  @Test
  void aResetDropsPendingDeliveriesAndConfirmations() {
    publishToTheWebhook();
    node.advance("0s");
    node.reset();
    ATTEMPTS.clear();
    node.advance("1h");
    assertThat(ATTEMPTS).isEmpty();
    assertThat(node.peek("orders")).isEmpty();
  }

  /** It is retried five times, ten minutes apart, and then goes to the queue. */
  private static void publishToTheWebhook() {
    String topic = sns.createTopic(given -> given.name("alerts")).topicArn();
    Map<String, String> attributes =
        Map.of(
            "RedrivePolicy",
            "{\"deadLetterTargetArn\":\"" + ORDERS_ARN + "\"}",
            "DeliveryPolicy",
            "{\"healthyRetryPolicy\":{\"minDelayTarget\":600,\"maxDelayTarget\":600,\"numRetries\":5}}");
    String url = webhook.url() + "/";
    sns.subscribe(to -> to.topicArn(topic).protocol("http").endpoint(url).attributes(attributes));
    node.advance("0s");
    String token = TestNode.json(ATTEMPTS.getFirst()).get("Token").asText();
    sns.confirmSubscription(to -> to.topicArn(topic).token(token));
    sns.publish(to -> to.topicArn(topic).message("it boils"));
  }

  private static long attemptsWith(String text) {
    return ATTEMPTS.stream().filter(body -> body.contains(text)).count();
  }

  @Test
  void everyTestGetsItsConfirmationEmail() {
    for (int test = 0; test < 15; test++) {
      node.reset();
      String topic = sns.createTopic(given -> given.name("alerts")).topicArn();
      sns.subscribe(to -> to.topicArn(topic).protocol("email").endpoint("ops@example.com"));
      assertThat(node.control("GET", "emails").get("emails")).hasSize(1);
    }
  }

  @Test
  void anApplicationThatKeepsRunningSeesNoErrorDuringResets() {
    AtomicBoolean isDone = new AtomicBoolean();
    CompletableFuture<Void> application =
        CompletableFuture.runAsync(
            () -> {
              while (!isDone.get()) {
                sqs.sendMessage(to -> to.queueUrl(orders).messageBody("tea").delaySeconds(1));
                sqs.receiveMessage(from -> from.queueUrl(orders).waitTimeSeconds(2));
              }
            },
            Thread::startVirtualThread);
    IntStream.range(0, 30).forEach(_ -> node.reset());
    isDone.set(true);
    assertThat(application).succeedsWithin(TestNode.PATIENCE);
  }

  @Test
  void aPeekShowsEveryStateAndReceivesNothing() {
    sendOneInEachState();
    JsonNode messages = node.peek(ORDERS_ARN);
    assertThat(messages.findValuesAsText("state"))
        .containsExactly("inFlight", "delayed", "visible");
    assertThat(messages.findValuesAsText("receiveCount")).containsExactly("1", "0", "0");
    assertThat(messages.at("/2/attributes/kind/stringValue").asText()).isEqualTo("green");
    assertThat(node.peek(orders)).isEqualTo(messages);
  }

  @Test
  void aPeekSaysWhenTheQueueHasMore() {
    List<SendMessageBatchRequestEntry> ten =
        IntStream.range(0, 10)
            .mapToObj(id ->
                SendMessageBatchRequestEntry.builder().id("m" + id).messageBody("tea").build())
            .toList();
    IntStream.range(0, 100)
        .parallel()
        .forEach(_ -> sqs.sendMessageBatch(to -> to.queueUrl(orders).entries(ten)));
    assertThat(node.control("GET", "messages?queue=orders").get("truncated").asBoolean()).isFalse();

    sqs.sendMessage(to -> to.queueUrl(orders).messageBody("one more"));
    JsonNode answer = node.control("GET", "messages?queue=orders");
    assertThat(answer.get("messages")).hasSize(1_000);
    assertThat(answer.get("truncated").asBoolean()).isTrue();
  }

  @Test
  void thePeekOfLocalStackAnswersInXmlInJsonAndToAnSdk() {
    assertThat(
            localStackJson("?QueueUrl=" + orders)
                .at("/ReceiveMessageResponse/ReceiveMessageResult")
                .isNull())
        .isTrue();
    sendOneInEachState();

    assertThat(node.request("GET", PEEK + "?QueueUrl=" + orders).body())
        .contains("<ReceiveMessageResponse", "<Body>ready</Body>")
        .doesNotContain("taken", "later");
    String messages = "/ReceiveMessageResponse/ReceiveMessageResult/Message";
    assertThat(localStackJson("/us-east-1/000000000000/orders").at(messages + "/Body").asText())
        .isEqualTo("ready");
    assertThat(
            localStackJson("?ShowInvisible=true&ShowDelayed=true&QueueUrl=" + orders)
                .at(messages)
                .findValuesAsText("Body"))
        .containsExactly("taken", "later", "ready");
    assertThat(localStackJson("?QueueUrl=missing").at("/ErrorResponse/Error/Code").asText())
        .isEqualTo("AWS.SimpleQueueService.NonExistentQueue");
    try (SqsClient peeking = node.client(SqsClient.builder(), PEEK)) {
      assertThat(peeking.receiveMessage(from -> from.queueUrl(orders)).messages())
          .extracting(Message::body)
          .containsExactly("ready");
      assertThatThrownBy(() -> peeking.purgeQueue(queue -> queue.queueUrl(orders)))
          .isInstanceOf(SqsException.class)
          .hasMessageContaining("only accepts ReceiveMessage");
    }
    assertThat(node.peek("orders").findValuesAsText("receiveCount")).containsExactly("1", "0", "0");
  }

  private static JsonNode localStackJson(String rest) {
    return TestNode.json(node.request("GET", PEEK + rest, "Accept", "application/json").body());
  }

  private static void sendOneInEachState() {
    sqs.sendMessage(to -> to.queueUrl(orders).messageBody("taken"));
    sqs.receiveMessage(from -> from.queueUrl(orders).visibilityTimeout(3_600));
    sqs.sendMessage(to -> to.queueUrl(orders).messageBody("later").delaySeconds(900));
    MessageAttributeValue green =
        MessageAttributeValue.builder().dataType("String").stringValue("green").build();
    sqs.sendMessage(
        to -> to.queueUrl(orders).messageBody("ready").messageAttributes(Map.of("kind", green)));
  }

  @ParameterizedTest
  @CsvSource({
    "POST, clock/advance, 400, needs the parameter 'by'",
    "POST, clock/advance?by=15, 400, is not a duration",
    "POST, clock/advance?by=-1s, 400, is not a duration",
    "POST, clock/advance?by=401d, 400, at most 400 days",
    "POST, clock/advance?by=999999999999999999d, 400, at most 400 days",
    "GET, messages?queue=missing, 404, does not exist",
    "GET, rest, 404, /_tern/reset",
    "DELETE, sms, 405, with GET"
  })
  void mistakesAreNamed(String method, String call, int status, String reason) {
    HttpResponse<String> answer = node.request(method, "/_tern/" + call);
    assertThat(answer.statusCode()).isEqualTo(status);
    assertThat(TestNode.json(answer.body()).get("error").asText()).contains(reason);
  }

  @Test
  void theCommandsMakeTheSameCalls() {
    Tern tern = new Tern(Map.of("TERN_URL", node.endpoint()));
    sqs.sendMessage(to -> to.queueUrl(orders).messageBody("tea").delaySeconds(900));
    sns.publish(to -> to.phoneNumber("+15555550100").message("your code is 1234"));

    assertThat(tern.run("test", "advance", "15m").done().out()).contains("ms ahead");
    assertThat(tern.run("test", "peek", "orders").done().out()).contains("visible", "tea");
    assertThat(tern.run("test", "sms", "--output", "json").done().json())
        .isEqualTo(node.control("GET", "sms"));
    tern.run("test", "reset").done();
    assertThat(node.peek("orders")).isEmpty();

    Outcome mistake = tern.run("test", "advance", "soon");
    assertThat(mistake.exit()).isEqualTo(1);
    assertThat(mistake.err()).contains("'soon' is not a duration");
  }

  @Test
  void theNodeCannotBeMadeToRequireAuthentication() {
    Tern tern = new Tern(Map.of("TERN_ENDPOINT", "127.0.0.1:" + node.ready().get("grpcPort")));
    assertThat(tern.run("access", "mode", "closed", "--force").err()).contains("test mode");
    assertThat(sqs.listQueues().queueUrls()).containsExactly(orders);
  }
}
