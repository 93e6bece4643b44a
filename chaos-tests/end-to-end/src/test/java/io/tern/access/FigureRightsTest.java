package io.tern.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.proto.console.ConsoleGrpc;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Figures tell nobody more than the operations of SQS would; the owner's commands tell all. */
@Tag("system")
@ExtendWith(SharedNode.class)
class FigureRightsTest {
  private final ClosedNode node;

  FigureRightsTest(ClosedNode node) {
    this.node = node;
  }

  @Test
  void aDeniedQueueHasANameAndNoShareInAnything() throws IOException {
    Things plain = new Things(node.owner, "figured-plain");
    Things secret = new Things(node.owner, "figured-secret");
    plain.get("filled-queue");
    secret.get("dead-letters");
    secret.call("sqs SendMessage QueueUrl={filled-queue} MessageBody=more").done();
    Visitor reader =
        node.user(
            ClosedNode.A, "figurer", "*", List.of("sqs:ListQueues", "sqs:GetQueueAttributes"));
    await()
        .atMost(ClosedNode.WITHIN)
        .untilAsserted(
            () -> assertThat(overview(reader)).contains("figured-secret", "2 dead letters"));
    assertThat(overview(reader)).containsPattern("series \\{[^}]*visible");

    secret.queuePolicy(
        ClosedNode.policy(
            "Deny",
            "sqs:GetQueueAttributes",
            "{'AWS':'arn:aws:iam::" + ClosedNode.A + ":user/figurer'}"));

    assertThat(overview(reader))
        .doesNotContain("name: \"figured-secret\"", "nodes:", "topics:", "conditions")
        .doesNotContainPattern("series \\{[^}]*visible");
    assertThat(list(reader, "sort: WAITING"))
        .containsSubsequence(
            "figured-plain", "{ name: \"figured-secret\" unknown: true denied: true }")
        .doesNotContain("dead_letters: 2");
    assertThat(list(reader, "kind: WITH_MESSAGES")).doesNotContain("figured-secret");
    assertThat(list(reader, "kind: DEAD_LETTERS")).doesNotContain("figured-secret");
    Visitor foreign = node.user(ClosedNode.B, "far_figurer", "*", List.of("*"));
    assertThat(overview(foreign) + list(foreign, "sort: WAITING"))
        .doesNotContain("figured", "nodes:");

    assertThat(node.tern("overview"))
        .containsPattern("figured-secret +critical +2 +has 2 dead letters");
    assertThat(node.tern("overview", "--output", "json")).contains("\"dead-letters\"");
    assertThat(
            node.tern("queue", "list", "--sort", "waiting", "--prefix", "figured", "--limit", "2"))
        .containsPattern("figured-secret +2 .*\nfigured-plain +1 .*\nthere are more");
    assertThat(node.tern("queue", "list", "--sort", "name", "--prefix", "igured"))
        .contains("no queues");
    assertThat(node.tern("queue", "list", "--sort", "size"))
        .contains("--sort must be name, waiting");
  }

  @Test
  void aBlockedGroupIsNamedToThoseWhoMayReadMessages() throws IOException {
    node.tern("queue", "create", "blocked.fifo", "--content-based-deduplication");
    node.tern("queue", "send", "blocked.fifo", "tea", "--group", "customer-17");
    for (int i = 0; i < 5; i++) {
      node.tern("queue", "receive", "blocked.fifo", "--visibility", "0s");
    }
    Visitor watcher =
        node.user(
            ClosedNode.A, "watcher", "*", List.of("sqs:ListQueues", "sqs:GetQueueAttributes"));

    await()
        .atMost(ClosedNode.WITHIN)
        .untilAsserted(() -> assertThat(node.tern("overview")).contains("group customer-17"));

    assertThat(overview(watcher)).contains("TernGroupBlocked").doesNotContain("customer-17");
    assertThat(node.tern("queue", "delete-messages", "blocked.fifo", "1")).contains("deleted 1");
  }

  @Test
  void aRecipientsFailureIsShownToThoseWhoMayReadSubscriptions() throws IOException {
    String topic = "arn:aws:sns:us-east-1:" + ClosedNode.A + ":figured-texts";
    node.web.answer("/sms", 400, 200);
    node.owner.call("sns CreateTopic", "Name=figured-texts").done();
    node.owner
        .call("sns Subscribe", "TopicArn=" + topic, "Protocol=sms", "Endpoint=+15550001234")
        .done();
    node.owner.call("sns Publish", "TopicArn=" + topic, "Message=tea").done();
    String list = "sns:ListSubscriptionsByTopic";
    Visitor lister = node.user(ClosedNode.A, "text_lister", "*", List.of(list));
    Visitor reader =
        node.user(ClosedNode.A, "text_reader", "*", List.of(list, "sns:GetSubscriptionAttributes"));
    var method = ConsoleGrpc.getListSubscriptionFiguresMethod();
    String request = "topic_arn: '" + topic + "' endpoint: '+15550001234'";

    await()
        .atMost(ClosedNode.WITHIN)
        .until(() -> text(reader.grpc(method, request)).contains("failures {"));

    assertThat(text(lister.grpc(method, request))).doesNotContain("failures {", "400");
    assertThat(node.user(ClosedNode.A, "no_texts", "*", List.of()).grpc(method, request).text())
        .contains("not authorized")
        .doesNotContain("15550001234");
  }

  @Test
  void aRefusedReceivePrintsNoResult() throws IOException {
    node.tern("queue", "create", "unread");
    Visitor finder = node.user(ClosedNode.A, "finder", "*", List.of("sqs:GetQueueUrl"));

    assertThat(node.awaitOutput(finder, "queue receive unread", "not authorized"))
        .doesNotContain("no messages");
  }

  private static String overview(Visitor who) {
    return text(who.grpc(ConsoleGrpc.getGetOverviewMethod(), ""));
  }

  private static String list(Visitor who, String how) {
    return text(who.grpc(ConsoleGrpc.getListQueueFiguresMethod(), "contains: 'figured' " + how));
  }

  private static String text(Told told) {
    told.done();
    return told.text().replaceAll("\\s+", " ");
  }
}
