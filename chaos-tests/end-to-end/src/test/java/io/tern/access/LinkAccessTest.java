package io.tern.access;

import static io.tern.access.ClosedNode.policy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.proto.links.LinksGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Links in a cluster that requires authentication, with the node as its own remote. */
@Tag("system")
@ExtendWith(SharedNode.class)
class LinkAccessTest {
  private final ClosedNode node;

  LinkAccessTest(ClosedNode node) {
    this.node = node;
  }

  @Test
  void aLinkSignsWithTheRemotesKeyWhichIsNeverShown() throws IOException {
    Things things = new Things(node.owner, "link-signed");
    String target = things.get("other-queue");
    Visitor sender = node.user(ClosedNode.A, "linksender", "*", List.of("sqs:GetQueueUrl"));
    String remote =
        "remote { name: 'link-signed' urls: '%s' access_key_id: '%s' } secret { secret_access_key: '%s' }"
            .formatted(node.address().endpoint(), sender.key(), sender.secret());
    node.owner.grpc(LinksGrpc.getPutRemoteMethod(), remote).done();
    var _ = things.get("filled-queue");
    assertThat(
            node.tern(
                "link",
                "push",
                "link-signed",
                "--to",
                "link-signed",
                "--remote-queue",
                "link-signed-other"))
        .contains("moves messages");

    await()
        .atMost(ClosedNode.WITHIN)
        .untilAsserted(
            () -> assertThat(node.tern("link", "list")).contains("failing", "AccessDenied"));
    var _ =
        node.user(ClosedNode.A, "linksender", "*", List.of("sqs:GetQueueUrl", "sqs:SendMessage"));
    assertThat(node.tern("link", "wait", "link-signed")).isEqualTo("link-signed is empty\n");
    assertThat(node.owner.call("sqs ReceiveMessage", "QueueUrl=" + target).get("Body"))
        .isEqualTo("tea");
    assertThat(node.tern("link", "delete", "link-signed")).contains("is deleted");

    assertThat(node.logLine("PutRemote", "link-signed"))
        .contains(node.address().endpoint().toString(), sender.key());
    assertThat(node.logLine("CreateLink", "link-signed")).contains("PUSH", "link-signed-other");
    assertThat(node.tern("remote", "list") + Files.readString(node.log()))
        .contains(sender.key())
        .doesNotContain(sender.secret());
  }

  @Test
  void aLinkWhoseAuthorIsDeletedWaitsUntilSomebodyResumesIt() throws IOException {
    Things things = new Things(node.owner, "link-orphan");
    String target = things.get("other-queue");
    String source = things.get("queue");
    String remote =
        "remote { name: 'link-orphan' urls: '%s' access_key_id: '%s' } secret { secret_access_key: '%s' }"
            .formatted(node.address().endpoint(), node.owner.key(), node.owner.secret());
    node.owner.grpc(LinksGrpc.getPutRemoteMethod(), remote).done();
    node.userWith("link_author", ClosedNode.statement("Allow", "*", "*"))
        .grpc(
            LinksGrpc.getCreateLinkMethod(),
            "link { name: 'link-orphan' kind: PUSH queue: 'link-orphan' remote: 'link-orphan' remote_queue: 'link-orphan-other' }")
        .done();

    node.deleteUser("link_author");
    node.awaitOutput(node.owner, "link list", "link_author has been deleted");
    node.tern("link", "resume", "link-orphan");
    node.owner.call("sqs SendMessage", "QueueUrl=" + source, "MessageBody=tea").done();

    assertThat(
            node.owner
                .call("sqs ReceiveMessage", "QueueUrl=" + target, "WaitTimeSeconds=20")
                .get("Body"))
        .isEqualTo("tea");
    assertThat(node.tern("link", "delete", "link-orphan", "--force")).contains("is deleted");
  }

  @Test
  void subscribingARemoteQueueNeedsThePermissionForItsOwnArn() {
    String far = "arn:aws:sqs:us-west-2:" + ClosedNode.A + ":link-topic-other";
    Things own = new Things(node.owner, "link-topic");
    String target = own.get("other-queue");
    String remote =
        "remote { name: 'link-topic' urls: '%s' access_key_id: '%s' queue_arns: '%s' } secret { secret_access_key: '%s' }"
            .formatted(node.address().endpoint(), node.owner.key(), far, node.owner.secret());
    node.owner.grpc(LinksGrpc.getPutRemoteMethod(), remote).done();
    Things foreign =
        new Things(node.user(ClosedNode.B, "linkforeign", "*", List.of("*")), "link-topic");
    Visitor here =
        node.user(ClosedNode.A, "linkhere", "arn:aws:*:us-east-1:*:link-topic*", List.of("*"));
    Visitor everywhere =
        node.user(ClosedNode.A, "linkeverywhere", "arn:aws:*:us-*:*:link-topic*", List.of("*"));
    String subscribe = "sns Subscribe TopicArn={topic} Protocol=sqs Endpoint=" + far;

    foreign.call(subscribe).refused();
    own.call(here, subscribe).refused();
    own.call(everywhere, subscribe).done();
    own.call("sns Publish TopicArn={topic} Message=tea").done();

    await()
        .atMost(ClosedNode.WITHIN)
        .untilAsserted(() ->
            assertThat(node.owner.call("sqs ReceiveMessage", "QueueUrl=" + target).get("Body"))
                .contains(own.get("topic")));
  }

  @Test
  void aLinkWaitsWhileItsQueueDeniesIt() throws IOException {
    Things things = new Things(node.owner, "link-denied");
    String link = things.get("link");

    things.queuePolicy(policy("Deny", "sqs:ReceiveMessage", "'*'"));
    things.call("sqs SendMessage QueueUrl={queue} MessageBody=tea").done();
    node.logLine(link, "FAILING", "explicit deny");
    assertThat(things.call("sqs ReceiveMessage QueueUrl={other-queue}").text())
        .doesNotContain("<Body>");
    assertThat(node.tern("link", "resume", link)).contains("not authorized");

    things.queuePolicy(policy("Deny", "sqs:PurgeQueue", "'*'"));
    assertThat(node.tern("link", "wait", link)).contains("is empty");
    assertThat(things.call("sqs ReceiveMessage QueueUrl={other-queue}").get("Body"))
        .isEqualTo("tea");
    assertThat(node.tern("link", "delete", link)).contains("is deleted");
  }
}
