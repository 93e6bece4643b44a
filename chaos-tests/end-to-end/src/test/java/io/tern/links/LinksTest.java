package io.tern.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.TernCluster;
import io.tern.commandline.Outcome;
import io.tern.commandline.Tern;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sns.model.InvalidParameterException;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeValue;

/** What docs/connectors/links.md promises, between two nodes. */
@Tag("connectors")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LinksTest {
  private static final String LOCAL = "arn:aws:sqs:us-east-1:000000000000:";
  private static final String TRACE = "Root=1-5759e988-bd862e3fe1be46a994272793;Sampled=1";

  private final Site near = new Site(ClusterSpec.ofNodes("links-here", 1));
  private final Site far = new Site(ClusterSpec.ofNodes("links-there", 1));
  private final String farUrl = far.cluster.endpoints().getFirst().toString();

  LinksTest() {
    near.tern("remote set far " + farUrl + " --queues " + Site.FAR + "sub*").done();
    far.tern("remote set near " + near.cluster.endpoints().getFirst()).done();
  }

  @AfterAll
  void stop() {
    near.close();
    far.close();
  }

  @Test
  @Tag("smoke")
  void aPullKeepsTheMessageAsItWasSent() {
    String source = far.queue("kept");
    String target = near.queue("kept");
    far.sqs()
        .sendMessage(r ->
            r.queueUrl(source)
                .messageBody("thé \"☕\"\n")
                .messageGroupId("ann")
                .messageAttributes(attributes(3))
                .messageSystemAttributesWithStrings(
                    Map.of(
                        "AWSTraceHeader",
                        MessageSystemAttributeValue.builder()
                            .dataType("String")
                            .stringValue(TRACE)
                            .build())));
    Message sent = Site.receive(far.sqs(), source).getFirst();
    far.sqs()
        .changeMessageVisibility(
            r -> r.queueUrl(source).receiptHandle(sent.receiptHandle()).visibilityTimeout(0));

    assertThat(near.tern("link pull kept --from far").done().out())
        .isEqualTo("link \"kept\" moves messages from far/kept to kept\n");
    near.tern("link pull kept --from far").done();

    Message pulled = Site.take(near.sqs(), target, 1).getFirst();
    assertThat(pulled)
        .usingRecursiveComparison()
        .comparingOnlyFields("messageId", "body", "md5OfBody", "md5OfMessageAttributes")
        .isEqualTo(sent);
    assertThat(pulled.messageAttributes()).isEqualTo(attributes(3));
    for (String name : List.of("SentTimestamp", "SenderId", "MessageGroupId", "AWSTraceHeader")) {
      assertThat(pulled.attributesAsStrings().get(name))
          .as(name)
          .isNotNull()
          .isEqualTo(sent.attributesAsStrings().get(name));
    }
    assertThat(near.tern("link wait kept --empty-for 0s").done().out())
        .isEqualTo("far/kept is empty\n");
    awaitMetric("tern_link_moved_messages_total{link=\"kept\",remote=\"far\"} 1.0");
  }

  @Test
  void messagesWithoutRoomForAMarkCrossToo() {
    String source = near.queue("full");
    String between = far.queue("full");
    String target = near.queue("full-again");
    String largest = "\"".repeat(1_048_576);
    near.sqs()
        .sendMessage(r -> r.queueUrl(source).messageBody("ten").messageAttributes(attributes(10)));
    for (int i = 0; i < 3; i++) {
      near.sqs().sendMessage(r -> r.queueUrl(source).messageBody(largest));
    }
    near.tern("link push full --to far").done();
    await().atMost(Site.WITHIN).until(() -> Site.count(far.sqs(), between) == 4);
    near.tern("link pull full-again --from far --remote-queue full").done();

    List<Message> arrived = Site.take(near.sqs(), target, 4);
    assertThat(arrived.stream().filter(each -> each.body().equals(largest)).count()).isEqualTo(3);
    assertThat(arrived.stream().map(Message::messageAttributes)).contains(attributes(10));
  }

  @Test
  void aRejectedMessageStaysAndHoldsBackOnlyItsGroup() {
    String source = near.queue("picky.fifo");
    String target = Site.queue(far.sqs(), "picky.fifo", Map.of("MaximumMessageSize", "1024"));
    send(near, source, "a", "a1", "x".repeat(2_000), "a3");
    send(near, source, "b", "b1", "b2");
    near.tern("link push picky.fifo --to far").done();

    assertThat(near.awaitState("picky.fifo", "rejecting").path("problem").asText())
        .contains("shorter than 1024 bytes");
    assertThat(bodies(far, target, 3)).containsExactlyInAnyOrder("a1", "b1", "b2");
    refused(near.tern("link wait picky.fifo --for 0s"), "the link's state is rejecting");
    awaitMetric("tern_link_failing{link=\"picky.fifo\",remote=\"far\"} 1.0");

    far.sqs()
        .setQueueAttributes(
            r -> r.queueUrl(target).attributesWithStrings(Map.of("MaximumMessageSize", "4096")));
    assertThat(bodies(far, target, 2)).containsExactly("x".repeat(2_000), "a3");
  }

  @Test
  void failedEntriesAndFailedDeletesNeitherReorderNorRepeat() throws IOException {
    try (UnreliableRemote remote = new UnreliableRemote(far.cluster.endpoints().getFirst())) {
      near.tern("remote set unreliable " + remote.url()).done();
      String[] numbers = IntStream.range(0, 12).mapToObj(Integer::toString).toArray(String[]::new);
      String target = far.queue("shaky.fifo");
      send(near, near.queue("shaky.fifo"), "g", numbers);
      near.tern("link push shaky.fifo --to unreliable").done();
      assertThat(bodies(far, target, numbers.length)).containsExactly(numbers);

      String source = far.queue("shaky");
      String pulled = near.queue("shaky");
      far.sqs().sendMessage(r -> r.queueUrl(source).messageBody("once"));
      near.tern("link pull shaky --from unreliable").done();
      near.tern("link wait shaky --empty-for 0s").done();
      assertThat(Site.count(near.sqs(), pulled)).isEqualTo(1);
      near.tern("link delete shaky").done();
      near.tern("link delete shaky.fifo --force").done();
    }
  }

  @Test
  void aFifoBacklogCrossesWithSeveralGroupsInEachRequest() throws IOException {
    try (UnreliableRemote remote = new UnreliableRemote(far.cluster.endpoints().getFirst())) {
      near.tern("remote set counted " + remote.url()).done();
      Flow flow =
          new Flow(
              "deep.fifo",
              Flow.toQueue(near, near.queue("deep.fifo")),
              far,
              far.queue("deep.fifo"));
      flow.sendUpTo(800);
      near.tern("link push deep.fifo --to counted").done();
      await()
          .atMost(Site.WITHIN)
          .pollInterval(Duration.ofMillis(1))
          .until(() -> !flow.consume() && flow.arrived() == flow.sent());
      near.tern("link delete deep.fifo --force").done();
      flow.check();
      assertThat(remote.sends()).isLessThan(flow.sent() / 2);
    }
  }

  @Test
  void theTestModesResetRemovesRemotesAndLinks() {
    try (Site site = new Site(ClusterSpec.ofNodes("links-reset", 1).withFlags("--test-mode"))) {
      var _ = site.queue("reset");
      var _ = far.queue("reset");
      site.tern("remote set far " + farUrl).done();
      site.tern("link push reset --to far").done();
      new Tern(Map.of())
          .run("test", "reset", "--url", site.cluster.endpoints().getFirst().toString())
          .done();
      assertThat(site.tern("link list --output json").json().path("links")).isEmpty();
      assertThat(site.tern("remote list --output json").json().path("remotes")).isEmpty();
      // A node that is killed would leave its temporary folder behind.
      var _ = site.cluster.node(0).stop();
    }
  }

  @Test
  void aLoopOverTwoClustersStopsAfterOneRoundAndLosesNothing() {
    String here = near.queue("round.fifo");
    String there = far.queue("round.fifo");
    near.tern("link push round.fifo --to far").done();
    far.tern("link push round.fifo --to near").done();
    send(near, here, "g", "first");

    JsonNode looping = near.awaitState("round.fifo", "loop");
    assertThat(looping.path("moved").asInt()).isEqualTo(1);
    assertThat(looping.path("problem").asText()).contains("has crossed this link before");
    awaitMetric("tern_link_looping{link=\"round.fifo\",remote=\"far\"} 1.0");

    far.tern("link delete round.fifo --force").done();
    near.tern("link resume round.fifo").done();
    assertThat(Site.take(far.sqs(), there, 1))
        .singleElement()
        .satisfies(message -> assertThat(message.messageAttributes()).isEmpty());
  }

  @Test
  void aTopicDeliversToARemoteQueueAndToALocalOneOfTheSameName() {
    String remote = far.queue("subscribed");
    String local = near.queue("subscribed");
    String arn = Site.FAR + "subscribed";
    String topic = near.topic("both", LOCAL + "subscribed");
    String subscription =
        near.sns()
            .subscribe(r -> r.topicArn(topic).protocol("sqs").endpoint(arn))
            .subscriptionArn();
    near.sns().publish(r -> r.topicArn(topic).message("tea"));

    assertThat(bodies(near, local, 1)).containsExactly("tea");
    assertThat(bodies(far, remote, 1))
        .singleElement()
        .asString()
        .contains("\"Notification\"", topic, "tea");
    assertThat(near.tern("subscription list --topic both").done().out())
        .contains(arn)
        .doesNotContain("not in this cluster");

    String buffer = near.status(arn).path("queue").asText();
    near.tern("link wait " + arn).done();
    refused(near.tern("link delete " + arn), "A topic still delivers to this queue.");
    near.sns().unsubscribe(r -> r.subscriptionArn(subscription));
    near.tern("link delete " + arn).done();
    assertThat(near.tern("queue list").done().out()).doesNotContain(buffer);
  }

  @Test
  void aRemoteTakesOverSubscriptionsThatAreOlderThanIt() {
    String remote = far.queue("early");
    String topic = near.topic("early", Site.FAR + "early");
    near.sns().publish(r -> r.topicArn(topic).message("dropped"));
    near.tern("remote set late " + farUrl + " --queues " + Site.FAR + "early").done();
    near.sns().publish(r -> r.topicArn(topic).message("delivered"));
    assertThat(bodies(far, remote, 1)).containsExactly("delivered");
  }

  @Test
  void aPausedLinkMovesNothingAndARestoredClusterBeginsPaused(@TempDir Path folder) {
    String source = far.queue("paused");
    String target = near.queue("paused");
    near.tern("link pull paused --from far").done();
    Tern tern = new Tern(Map.of("TERN_ENDPOINT", near.cluster.grpcTargets().getFirst()));
    String backup = folder.resolve("backup").toString();
    tern.run("cluster", "backup", backup).done();
    near.tern("link pause paused").done();
    far.sqs().sendMessage(r -> r.queueUrl(source).messageBody("tea"));
    refused(
        near.tern("link wait paused --for 0s"), "still has 1 messages; the link's state is paused");

    try (Site copy =
        new Site(
            TernCluster.start(
                ClusterSpec.ofNodes("links-restored", 1).deliversToLoopback(),
                (id, data) ->
                    tern.run("cluster", "restore", backup, "--data=" + data, "--node-id", id)
                        .done()))) {
      assertThat(copy.awaitState("paused", "failing").path("problem").asText())
          .contains("tern cluster resume");
      copy.tern("cluster resume").done();
      assertThat(bodies(copy, target, 1)).containsExactly("tea");
    }
    assertThat(Site.count(near.sqs(), target)).isZero();
  }

  @Test
  void aLinkReportsAQueueThatIsGoneAndGoesOnWhenItIsBack() {
    String source = near.queue("gone");
    far.sqs().deleteQueue(r -> r.queueUrl(linked("gone")));
    near.sqs().sendMessage(r -> r.queueUrl(source).messageBody("tea"));
    assertThat(near.awaitState("gone", "failing").path("problem").asText())
        .matches("remote far: \\w+: HTTP 400 QueueDoesNotExist: .*");
    assertThat(bodies(far, far.queue("gone"), 1)).containsExactly("tea");
    var _ = near.awaitState("gone", "running");
  }

  @Test
  void mistakesAreRefusedWithTheirCause() {
    var _ = near.queue("wrong");
    refused(near.tern("link pull wrong --from nowhere"), "There is no remote nowhere.");
    refused(near.tern("link pull wrong --from far"), "QueueDoesNotExist");
    refused(near.tern("link pull absent --from far"), "does not exist");
    var _ = linked("wrong");
    refused(
        near.tern("link pull wrong --from far"),
        "A link named wrong already exists with other settings.");
    refused(near.tern("link pull wrong --from far --name back"), "would form a loop with wrong.");
    String topic = near.topic("wrong");
    assertThatThrownBy(() ->
            near.sns()
                .subscribe(r ->
                    r.topicArn(topic)
                        .protocol("sqs")
                        .endpoint(Site.FAR + "sub-refused")
                        .attributes(Map.of("FilterPolicy", "{"))))
        .isInstanceOf(InvalidParameterException.class);
    assertThat(near.tern("link list").done().out()).doesNotContain("sub-refused");
    refused(near.tern("link pause absent"), "There is no link absent.");
    refused(near.tern("remote delete far"), "uses the remote");
    refused(
        near.tern("remote set own " + farUrl + " --queues " + LOCAL + "*"),
        "names queues of this cluster");
  }

  @Test
  void aPrivateAddressNeedsDeliveryAllow() {
    try (Site strict = new Site(TernCluster.start(ClusterSpec.ofNodes("links-strict", 1)))) {
      var _ = strict.queue("guarded");
      var _ = far.queue("guarded");
      strict.tern("remote set far " + farUrl).done();
      refused(
          strict.tern("link push guarded --to far"),
          "is not public and not allowed here; see --delivery-allow");
    }
  }

  /** Pushes a local queue to a new remote one, and returns the URL of that. */
  private String linked(String queue) {
    String url = far.queue(queue);
    near.tern("link push " + queue + " --to far").done();
    return url;
  }

  private void awaitMetric(String line) {
    await()
        .atMost(Site.WITHIN)
        .untilAsserted(() -> assertThat(near.cluster.node(0).metrics()).contains(line));
  }

  private static void refused(Outcome outcome, String cause) {
    assertThat(outcome.err()).contains(cause);
    assertThat(outcome.exit()).isEqualTo(1);
  }

  private static void send(Site site, String url, String group, String... bodies) {
    for (String body : bodies) {
      site.sqs()
          .sendMessage(r ->
              r.queueUrl(url)
                  .messageBody(body)
                  .messageGroupId(group)
                  .messageDeduplicationId(UUID.randomUUID().toString()));
    }
  }

  private static List<String> bodies(Site site, String url, int count) {
    return Site.take(site.sqs(), url, count).stream().map(Message::body).toList();
  }

  private static Map<String, MessageAttributeValue> attributes(int count) {
    return IntStream.range(0, count)
        .boxed()
        .collect(
            Collectors.toMap(
                i -> "a" + i,
                i ->
                    MessageAttributeValue.builder()
                        .dataType("Number.cups")
                        .stringValue("" + i)
                        .build()));
  }
}
