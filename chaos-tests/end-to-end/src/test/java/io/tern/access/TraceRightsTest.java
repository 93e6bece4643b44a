package io.tern.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Traces on a closed node that encrypts its messages: who sees what, and what is logged. */
@Tag("system")
@ExtendWith(SharedNode.class)
class TraceRightsTest {
  private final ClosedNode node;

  TraceRightsTest(ClosedNode node) {
    this.node = node;
  }

  @Test
  void aCallerSeesOnlyTheQueuesThatTheyMayRead() throws IOException {
    Things open = new Things(node.owner, "traced-open");
    Things secret = new Things(node.owner, "traced-secret");
    open.call("sns Subscribe Protocol=sqs TopicArn={topic} Endpoint={queue-arn}").done();
    open.call("sns Subscribe Protocol=sqs TopicArn={topic} Endpoint=" + secret.get("queue-arn"))
        .done();
    assertThat(node.tern("recording", "start", "--topic", "traced-open")).contains("until");
    assertThat(node.logLine("operation=RecordTopic", "traced-open")).contains("seconds=900");
    String trace =
        "trace " + open.call("sns Publish TopicArn={topic} Message=tea").get("MessageId");
    open.call("sqs ReceiveMessage QueueUrl={queue} WaitTimeSeconds=20 VisibilityTimeout=900")
        .done();

    // Other classes leave queues on this node that even the owner may not read.
    assertThat(node.awaitOutput(node.owner, trace, "waiting"))
        .contains("traced-secret", "in-flight", "by arn:aws:iam::")
        .doesNotContain("incomplete");
    Visitor reader =
        node.user(ClosedNode.A, "tracer", open.get("queue-arn"), List.of("sqs:ReceiveMessage"));
    assertThat(node.awaitOutput(reader, trace, "copies found: 1"))
        .contains("in-flight", "by a client", "may not read")
        .doesNotContain("traced-secret", "arn:aws:iam::");
    Visitor foreign = node.user(ClosedNode.B, "foreign_tracer", "*", List.of("*"));
    assertThat(node.awaitOutput(foreign, trace, "copies found: 0")).doesNotContain("traced-");
    assertThat(node.awaitOutput(foreign, "recording list", "")).doesNotContain("traced-");

    secret.queuePolicy(ClosedNode.policy("Allow", "sqs:ReceiveMessage", "'*'"));
    assertThat(node.awaitOutput(foreign, trace, "copies found: 1")).contains("traced-secret");
  }

  @Test
  void aFailedDeliveryIsFollowedToItsDeadLetterQueueAndBack() throws IOException {
    Things things = new Things(node.owner, "traced-web");
    String arn =
        things
            .call("sns ConfirmSubscription TopicArn={topic} Token={token}")
            .get("SubscriptionArn");
    things
        .call(
            "sns SetSubscriptionAttributes AttributeName=RedrivePolicy AttributeValue={redrive} SubscriptionArn="
                + arn)
        .done();
    node.web.answer("/traced-web", 410, 200);
    String trace =
        "trace " + things.call("sns Publish TopicArn={topic} Message=tea").get("MessageId");

    assertThat(node.awaitOutput(node.owner, trace, "not delivered to http"))
        .containsPattern("dead-lettered.*last error: .*410")
        .contains("copies found: 1");
    assertThat(node.tern("recording", "start", "--topic", "traced-web")).contains("until");
    assertThat(node.tern("queue", "redrive", "traced-web")).contains("moved 1");
    assertThat(node.awaitOutput(node.owner, trace, "  delivered"))
        .contains("answered 410", "copies found: 1");
  }

  @Test
  void aMissingDeliveryStreamIsNamedInTheTraceAndTheLog() throws IOException {
    Things things = new Things(node.owner, "traced-lost");
    String stream = "arn:aws:firehose:us-east-1:000000000000:deliverystream/misspelt";
    things
        .call(
            "sns Subscribe Protocol=firehose TopicArn={topic} Attributes.entry.1.key=SubscriptionRoleArn"
                + " Attributes.entry.1.value={role} Endpoint="
                + stream)
        .done();
    String id = things.call("sns Publish TopicArn={topic} Message=tea").get("MessageId");

    String reason = "the delivery stream " + stream + " does not exist";
    assertThat(node.awaitOutput(node.owner, "trace " + id, reason)).doesNotContain("dropped");
    assertThat(node.logLine("a destination is failing", "misspelt")).contains("cause=blocked");
    node.awaitOutput(node.owner, "topology --topic traced-lost", "delivery stream does not exist");
  }

  @Test
  void aSubscribedQueueOfAnotherAccountMakesTheTraceIncomplete() throws IOException {
    Visitor partner = node.user(ClosedNode.B, "traced_partner", "*", List.of("*"));
    Things theirs = new Things(partner, "partner-news");
    Things ours = new Things(node.owner, "traced-guest");
    ours.queuePolicy(ClosedNode.policy("Allow", "sqs:SendMessage", "'*'"));
    theirs
        .call("sns Subscribe Protocol=sqs TopicArn={topic} Endpoint=" + ours.get("queue-arn"))
        .done();
    String id = theirs.call("sns Publish TopicArn={topic} Message=tea").get("MessageId");

    assertThat(node.awaitOutput(partner, "trace " + id, "copies found"))
        .contains("queues of other accounts were not searched")
        .doesNotContain("traced-guest");
  }

  @Test
  void aCopyThatAFifoQueueDiscardsIsExplained() throws IOException {
    for (String words :
        List.of(
            "queue create twice.fifo",
            "topic create twice.fifo",
            "subscription create twice.fifo --queue twice.fifo",
            "recording start --topic twice.fifo")) {
      node.awaitOutput(node.owner, words, "twice.fifo");
    }
    Things things = new Things(node.owner, "twice");
    String same = ".fifo MessageGroupId=g MessageDeduplicationId=1";
    things.call("sqs SendMessage MessageBody=tea QueueUrl=" + things.get("queue") + same).done();
    String id =
        things
            .call("sns Publish Message=tea TopicArn=" + things.get("topic") + same)
            .get("MessageId");

    node.awaitOutput(node.owner, "trace " + id, "as a duplicate");
  }
}
