package io.tern.access;

import static io.tern.access.ClosedNode.A;
import static io.tern.access.ClosedNode.B;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.grpc.MethodDescriptor;
import io.tern.proto.webhooks.WebhooksGrpc;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Webhooks on a node that requires authentication: the route, the API and the commands. */
@ExtendWith(SharedNode.class)
class WebhooksTest {
  private static final String TOKEN = "a-token-that-is-long-enough";
  private static final String BEARER = "Bearer " + TOKEN;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final ClosedNode node;

  WebhooksTest(ClosedNode node) {
    this.node = node;
  }

  private static String queueArn(String account, String name) {
    return "arn:aws:sqs:us-east-1:" + account + ":" + name;
  }

  private static String creation(String name, String targetArn, String more) {
    return "name: '%s' token: '%s' settings { target_arn: '%s' %s }"
        .formatted(name, TOKEN, targetArn, more);
  }

  /** A queue and a webhook of the same name. */
  private void create(String name, String settings) {
    node.owner.call("sqs CreateQueue", "QueueName=" + name).done();
    node.owner
        .grpc(WebhooksGrpc.getCreateWebhookMethod(), creation(name, queueArn(A, name), settings))
        .done();
  }

  private HttpResponse<String> post(
      String path, String authorization, byte[] body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(node.address().endpoint().resolve("/hooks/" + path))
            .POST(HttpRequest.BodyPublishers.ofByteArray(body));
    if (!authorization.isEmpty()) {
      request.header("Authorization", authorization);
    }
    return node.send(headers.length == 0 ? request : request.headers(headers));
  }

  private int status(String path, String authorization, String... headers) {
    return post(path, authorization, "tea".getBytes(UTF_8), headers).statusCode();
  }

  private String count(String queue) {
    return node.owner
        .call(
            "sqs GetQueueAttributes",
            "QueueUrl=" + queue,
            "AttributeName.1=ApproximateNumberOfMessages")
        .get("Value");
  }

  private JsonNode tern(String words) throws IOException {
    return JSON.readTree(node.tern((words + " --output json").split(" ", -1)));
  }

  @Test
  void aPostBecomesAMessageWithTheChosenHeaders() throws IOException {
    create("hook-raw", "headers: 'X-Event' headers: 'X-Absent'");

    HttpResponse<String> answer =
        post("hook-raw", BEARER, "thé".getBytes(UTF_8), "x-event", "push", "X-Other", "no");

    Told received =
        node.owner.call(
            "sqs ReceiveMessage",
            "QueueUrl=hook-raw",
            "MessageAttributeName.1=All",
            "AttributeName.1=All");
    assertThat(received.get("MessageId"))
        .isEqualTo(JSON.readTree(answer.body()).at("/messageIds/0").asText());
    assertThat(received.get("Body")).isEqualTo("thé");
    assertThat(received.get("StringValue")).isEqualTo("push");
    assertThat(received.text())
        .contains("X-Event", "TernWebhook:hook-raw")
        .doesNotContain("X-Other", "X-Absent");
  }

  @Test
  void onlyTheTokenLetsARequestIn() throws IOException {
    create("hook-token", "");
    String basic = "basic " + Base64.getEncoder().encodeToString(("any:" + TOKEN).getBytes(UTF_8));

    assertThat(
            Stream.of(
                "", "Bearer", BEARER + "x", TOKEN, "Basic !", "Bearer " + node.owner.secret()))
        .allMatch(wrong -> status("hook-token", wrong) == 401);
    assertThat(post("hook-unknown", BEARER, new byte[1]).body())
        .isEqualTo(post("hook-token", "", new byte[1]).body());
    assertThat(count("hook-token")).isEqualTo("0");
    assertThat(status("hook-token", basic)).isEqualTo(200);
    assertThat(status(A + "/hook-token", BEARER)).isEqualTo(200);
    assertThat(status("queues/hook-token", BEARER)).isEqualTo(404);
    assertThat(
            node.send(
                    HttpRequest.newBuilder(node.address().endpoint().resolve("/hooks/hook-token")))
                .statusCode())
        .isEqualTo(405);

    JsonNode described = tern("webhook describe hook-token");
    assertThat(described.get("messages").asInt()).isEqualTo(2);
    assertThat(described.get("unauthorized").asInt()).isEqualTo(7);
    assertThat(node.logLine("PostWebhook", "webhook/hook-token")).contains("Unauthorized");
    assertThat(node.logLine("CreateWebhook", "hook-token"))
        .contains("arn:aws:webhooks::" + A + ":webhook/hook-token");
    assertThat(described + Files.readString(node.log())).doesNotContain(TOKEN);
  }

  @Test
  void aRejectedRequestIsExplainedCountedAndShown() throws IOException {
    create("hook-bad", "");
    create("hook-events", "format: S3");

    assertThat(post("hook-bad", BEARER, new byte[0]).body()).contains("The body is empty.");
    assertThat(post("hook-bad", BEARER, new byte[] {-1}).body()).contains("not UTF-8 text");
    assertThat(post("hook-bad", BEARER, new byte[1]).body()).contains("InvalidMessageContents");
    assertThat(post("hook-bad", BEARER, new byte[(1 << 20) + 1]).statusCode()).isEqualTo(413);
    assertThat(status("hook-events", BEARER)).isEqualTo(400);
    assertThat(tern("webhook describe hook-events").get("status").asText()).isEqualTo("failing");
    node.owner.call("sqs DeleteQueue", "QueueUrl=hook-bad").done();
    assertThat(status("hook-bad", BEARER)).isEqualTo(404);

    assertThat(node.tern("webhook", "list"))
        .containsPattern("hook-bad +queue hook-bad +raw +0 +5 +target missing");
    assertThat(node.tern("webhook", "describe", "hook-bad"))
        .contains("The queue " + queueArn(A, "hook-bad") + " does not exist.");
    await()
        .atMost(ClosedNode.WITHIN)
        .untilAsserted(() ->
            assertThat(node.owner.page("/metrics").body())
                .containsPattern("tern_webhook_rejected_total\\{.*webhook=\"hook-bad\".* 5"));
  }

  @Test
  void aPolicyOfTheTargetCanForbidAWebhook() {
    create("hook-denied", "");
    String whom = "{'AWS':'arn:aws:sts::" + A + ":assumed-role/TernWebhook/hook-denied'}";
    node.owner
        .call(
            "sqs SetQueueAttributes",
            "QueueUrl=hook-denied",
            "Attribute.1.Name=Policy",
            "Attribute.1.Value=" + ClosedNode.policy("Deny", "sqs:SendMessage", whom))
        .done();

    assertThat(status("hook-denied", BEARER)).isEqualTo(403);
    assertThat(count("hook-denied")).isEqualTo("0");
  }

  @Test
  void aFifoQueueDropsOnlyRepetitionsThatAreMarked() {
    String queue = "hook-ordered.fifo";
    node.owner
        .call(
            "sqs CreateQueue",
            "QueueName=" + queue,
            "Attribute.1.Name=FifoQueue",
            "Attribute.1.Value=true")
        .done();
    node.owner
        .grpc(
            WebhooksGrpc.getCreateWebhookMethod(), creation("hook-ordered", queueArn(A, queue), ""))
        .done();

    for (int i = 0; i < 2; i++) {
      assertThat(status("hook-ordered", BEARER)).isEqualTo(200);
      assertThat(status("hook-ordered", BEARER, "Idempotency-Key", "order 7")).isEqualTo(200);
    }

    assertThat(count(queue)).isEqualTo("3");
  }

  @Test
  void eachOperationNeedsItsPermissionAndATokenThatOfSending() {
    node.owner.call("sqs CreateQueue", "QueueName=hook-rights").done();
    String settings = creation("hook-rights", queueArn(A, "hook-rights"), "");
    String name = "name: 'hook-rights'";

    needs(WebhooksGrpc.getCreateWebhookMethod(), settings, "sqs:SendMessage");
    needs(WebhooksGrpc.getUpdateWebhookMethod(), settings, "sqs:SendMessage");
    needs(WebhooksGrpc.getDescribeWebhookMethod(), name, "none:None");
    needs(WebhooksGrpc.getListWebhooksMethod(), "", "none:None");
    assertThat(
            node.with("hookuser")
                .grpc(WebhooksGrpc.getListWebhooksMethod(), "contains: 'RIGHTS'")
                .text())
        .contains("denied: true")
        .doesNotContain("target_arn");
    needs(WebhooksGrpc.getDeleteWebhookMethod(), name, "none:None");
    assertThat(status("hook-rights", BEARER)).isEqualTo(401);
  }

  private void needs(MethodDescriptor<?, ?> method, String request, String also) {
    String action = "webhooks:" + method.getBareMethodName();
    node.nobody.grpc(method, request).refused();
    node.user(A, "hookuser", "*", List.of(also)).grpc(method, request).refused();
    if (also.startsWith("sqs")) {
      node.user(A, "hookuser", "*", List.of(action)).grpc(method, request).refused();
    }
    node.user(A, "hookuser", "*", List.of(action, also)).grpc(method, request).done();
  }

  @Test
  void anotherAccountHasWebhooksOfItsOwn() {
    create("hook-shared", "");
    Visitor other = node.user(B, "hookother", "*", List.of("*"));
    MethodDescriptor<?, ?> create = WebhooksGrpc.getCreateWebhookMethod();
    other.call("sqs CreateQueue", "QueueName=hook-shared").done();

    other
        .grpc(WebhooksGrpc.getDeleteWebhookMethod(), "name: 'hook-shared'")
        .is("ResourceNotFoundException");
    other.grpc(create, creation("hook-shared", queueArn(A, "hook-shared"), "")).refused();
    assertThat(other.grpc(create, creation("hook-shared", queueArn(B, "hook-shared"), "")).text())
        .contains("/hooks/" + B + "/hook-shared");
    assertThat(status(B + "/hook-shared", BEARER)).isEqualTo(200);

    assertThat(other.call("sqs ReceiveMessage", "QueueUrl=hook-shared").get("Body"))
        .isEqualTo("tea");
    assertThat(count("hook-shared")).isEqualTo("0");
  }

  @Test
  void invalidDefinitionsAreRefused() {
    create("hook-valid", "");
    String target = queueArn(A, "hook-valid");
    MethodDescriptor<?, ?> create = WebhooksGrpc.getCreateWebhookMethod();

    node.owner.grpc(create, creation("hook-valid", target, "")).is("ResourceInUseException");
    node.owner.grpc(create, creation("other", target + "-not", "")).is("TargetNotFound");
    for (String invalid :
        List.of(
            creation("a/b", target, ""),
            creation("other", "hook-valid", ""),
            creation("other", target.replace("us-east-1", "eu-west-1"), ""),
            creation("other", target, "headers: 'authorization'"),
            creation("other", target, "headers: 'A' headers: 'a'"),
            creation("other", target, "").replace(TOKEN, "short"))) {
      node.owner.grpc(create, invalid).is("ValidationException");
    }
  }

  @Test
  void theCommandsCreateRotateUpdateAndDelete() throws IOException {
    node.tern("queue", "create", "hook-command");
    node.tern("topic", "create", "hook-command");
    String first =
        "Bearer " + tern("webhook create hook-command --queue hook-command").get("token").asText();
    String second =
        "Bearer " + tern("webhook rotate hook-command --grace 1h").get("token").asText();
    assertThat(List.of(first, second)).allMatch(token -> status("hook-command", token) == 200);

    String third = "Bearer " + tern("webhook rotate hook-command").get("token").asText();
    assertThat(List.of(first, second)).allMatch(token -> status("hook-command", token) == 401);
    assertThat(tern("webhook update hook-command --topic hook-command").get("changed").asBoolean())
        .isTrue();
    assertThat(status("hook-command", third)).isEqualTo(200);
    assertThat(count("hook-command")).isEqualTo("2");

    assertThat(node.tern("webhook", "delete", "hook-command")).contains("is deleted");
    assertThat(status("hook-command", third)).isEqualTo(401);
  }

  @Test
  void aDefinitionsFileCreatesAndChangesAWebhook(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("token"), TOKEN + "\n");
    String file =
        Files.writeString(
                folder.resolve("tern.yaml"),
                """
                format: tern
                queues: {hook-file: {}}
                webhooks: {hook-file: {queue: hook-file, tokenFile: token, headers: [X-Event]}}
                """)
            .toString();

    assertThat(node.tern("import", file, "--dry-run"))
        .containsPattern("webhook +hook-file +would create");
    assertThat(node.tern("import", file)).containsPattern("webhook +hook-file +created");
    assertThat(node.tern("import", file)).containsPattern("webhook +hook-file +exists");
    Files.writeString(folder.resolve("token"), TOKEN + "-2");
    assertThat(node.tern("import", file, "--dry-run"))
        .containsPattern("webhook +hook-file +would change");
    assertThat(status("hook-file", BEARER)).isEqualTo(200);
    assertThat(node.tern("import", file)).containsPattern("webhook +hook-file +changed");
    assertThat(status("hook-file", BEARER)).isEqualTo(401);
    assertThat(status("hook-file", BEARER + "-2")).isEqualTo(200);
  }
}
