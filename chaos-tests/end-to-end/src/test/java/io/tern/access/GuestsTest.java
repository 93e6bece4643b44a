package io.tern.access;

import static io.tern.access.ClosedNode.A;
import static io.tern.access.ClosedNode.B;
import static io.tern.access.ClosedNode.statement;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.tern.client.CallSigner;
import io.tern.node.access.AccountChoice;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The limits of an operator's work in a team's account. {@link TeamsTest} has each operation. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GuestsTest {
  private static final String C = "222222222222";
  private static final String QUEUES = statement("Allow", "sqs:*", "*");
  private static final String IN_B =
      statement("Allow", "tern:ActInAccount", "arn:aws:iam::" + B + ":root");

  private final ClosedNode node;
  private final Visitor team;
  private final Visitor rival;

  GuestsTest() throws IOException, GeneralSecurityException {
    node = new ClosedNode("guests");
    node.declare(
        "accounts { id: '%s' name: 'shop' } accounts { id: '%s' name: 'bank' }".formatted(B, C));
    team = node.user(B, "team", "*", List.of("*"));
    rival = node.user(C, "rival", "*", List.of("*"));
  }

  @AfterAll
  void stop() {
    node.close();
  }

  private static String filledQueue(Visitor owner, String name) {
    return new Things(owner, name).get("filled-queue");
  }

  private static Told peek(Visitor who, String queue) {
    return Operations.call(who, "messaging Peek", "queue_url: '" + queue + "' max_messages: 1");
  }

  @Test
  void thePermissionCoversOnlyTheAccountThatItNames() {
    Visitor operator = node.userWith("scoped", QUEUES, IN_B);
    String inB = filledQueue(team, "scoped");
    String inC = filledQueue(rival, "scoped");

    assertThat(peek(operator.actingIn(B), inB).text()).contains("tea");
    assertThat(peek(operator.actingIn("shop"), "scoped").text()).contains("tea");
    peek(operator.actingIn(C), inC).refused();
    peek(operator.actingIn("bank"), inC).refused();
    peek(operator.actingIn(B), inC).refused();
  }

  @Test
  void theOperatorsOwnPoliciesDecide() {
    Visitor guest = node.userWith("counter", statement("Allow", "sqs:Get*", "*"), IN_B).actingIn(B);
    String queue = "queue_url: '" + filledQueue(team, "counted") + "'";

    guest.grpc(Operations.method("sqs GetQueueAttributes"), queue).done();
    guest.grpc(Operations.method("sqs ReceiveMessage"), queue).refused();
    ConsoleCalls.call(guest, Operations.method("console BrowseMessages"), queue).refused();
    Operations.call(guest, "messaging Consume", "open { " + queue + " } ; credit { messages: 1 }")
        .refused();
    Operations.call(guest, "cluster DescribeCluster", "").refused();
  }

  @Test
  void aDenyInTheQueuesPolicyKeepsTheOperatorOut() {
    Visitor guest = node.userWith("unwelcome", QUEUES, IN_B).actingIn(B);
    Things things = new Things(team, "guarded");
    peek(guest, things.get("filled-queue")).done();

    things.queuePolicy(ClosedNode.policy("Deny", "sqs:ReceiveMessage", "{'AWS':'" + A + "'}"));

    peek(guest, things.get("queue")).refused();
  }

  @Test
  void aDecisionForTheGuestIsNotKeptForCallsWithoutTheHeader() {
    Visitor operator = node.userWith("cached", QUEUES, IN_B);
    String queue = filledQueue(team, "cached");

    for (int round = 0; round < 2; round++) {
      peek(operator.actingIn(B), queue).done();
      peek(operator, queue).refused();
    }
  }

  @Test
  void theAwsPortHasNoGuests() {
    String queue = filledQueue(team, "plain");

    node.owner.actingIn(B).call("sqs ReceiveMessage", "QueueUrl=" + queue).refused();
  }

  @Test
  void withdrawalEndsLongPollsAndStreams() {
    Visitor guest = node.userWith("withdrawn", QUEUES, IN_B).actingIn(B);
    String quiet = new Things(team, "quiet").get("queue");
    String busy = new Things(team, "busy").get("queue");

    try (UnderWay calls = new UnderWay(team, quiet, busy)) {
      calls.beginOnQueues(guest, "AccessDenied");
      calls.endAfter(() -> node.userWith("withdrawn", QUEUES));
    }
  }

  @Test
  void theSignatureMustCoverTheHeader() {
    Metadata added = new Metadata();
    added.put(Metadata.Key.of(AccountChoice.HEADER, Metadata.ASCII_STRING_MARSHALLER), B);
    var channel =
        ClientInterceptors.intercept(
            node.channel(),
            MetadataUtils.newAttachHeadersInterceptor(added),
            new CallSigner(node.owner.key(), node.owner.secret(), ""));

    try (var talk = new Talk<>(channel, Operations.method("sqs ListQueues"))) {
      talk.say("").is("IncompleteSignature");
    }
  }

  @Test
  void onlyThoseWhoSeeAllAccountsCanTellWhichExist() {
    Visitor application = node.userWith("application", QUEUES);
    for (Visitor who : List.of(rival, node.nobody, application)) {
      List<String> absent = answers(who, "mill");

      assertThat(absent).noneMatch(answer -> answer.startsWith(Told.DONE));
      assertThat(answers(who, "shop")).isEqualTo(absent);
      assertThat(answers(who, B)).isEqualTo(answers(who, "999999999999"));
    }
    assertThat(answers(node.owner, "mill")).allMatch(answer -> answer.contains("No account has"));
  }

  private static List<String> answers(Visitor who, String account) {
    var method = Operations.method("sqs ListQueues");
    return List.of(
            who.actingIn(account).grpc(method, ""),
            ConsoleCalls.call(who.actingIn(account), method, ""))
        .stream()
        .map(told -> told.code() + " " + told.text().replace(account, ""))
        .toList();
  }

  @Test
  void anOperatorSeesThatAGroupIsBlockedButNotWhich() {
    Visitor watcher =
        node.userWith("watcher", QUEUES, statement("Allow", "tern:DescribeCluster", "*"));
    Things things = new Things(team, "stuck.fifo");
    things
        .call("sqs CreateQueue QueueName={name} Attribute.1.Name=FifoQueue Attribute.1.Value=true")
        .done();
    things
        .call(
            "sqs SendMessage QueueUrl={name} MessageBody=hush MessageGroupId=hush MessageDeduplicationId=1")
        .done();
    for (int receives = 0; receives < 6; receives++) {
      assertThat(
              things
                  .call("sqs ReceiveMessage QueueUrl={name} VisibilityTimeout=0 WaitTimeSeconds=20")
                  .get("Body"))
          .isEqualTo("hush");
    }

    await()
        .atMost(ClosedNode.WITHIN)
        .untilAsserted(() -> assertThat(views(team)).contains("group: \"hush\""));
    assertThat(views(watcher))
        .contains("stuck.fifo", "group-blocked", "shop")
        .doesNotContain("hush");
    assertThat(views(rival)).doesNotContain("stuck.fifo", "shop", B);
  }

  private static String views(Visitor who) {
    return Operations.call(who, "console GetOverview", "with_problems: true").text()
        + Operations.call(who, "console ListAccounts", "").text();
  }

  @Test
  void theTrailTellsOnceThatTheOperatorCameAndWhatItRead() {
    Visitor guest = node.userWith("audited", QUEUES, IN_B).actingIn(B);
    String queue = filledQueue(team, "read");

    for (int round = 0; round < 2; round++) {
      peek(guest, queue).done();
    }
    guest.grpc(Operations.method("sqs PurgeQueue"), "queue_url: 'read'").done();

    assertThat(awaitTrail("audited", "PurgeQueue"))
        .containsOnlyOnce("resource: \"arn:aws:iam::" + B + ":root\"")
        .containsOnlyOnce("account=" + B + " action=sqs:ReceiveMessage");
  }

  @Test
  void aStreamAloneEntersTheAccountToo() {
    Visitor guest = node.userWith("streamer", QUEUES, IN_B).actingIn(B);
    String queue = filledQueue(team, "streamed");

    Operations.call(
            guest,
            "messaging Produce",
            "queue_url: '" + queue + "' messages { message_body: 'tea' }")
        .done();

    assertThat(awaitTrail("streamer", "sqs:SendMessage")).contains("arn:aws:iam::" + B + ":root");
  }

  private String awaitTrail(String user, String text) {
    return await()
        .atMost(ClosedNode.WITHIN)
        .until(
            () ->
                Operations.call(node.owner, "console ListAuditEvents", "user: '" + user + "'")
                    .text(),
            trail -> trail.contains(text));
  }

  @Test
  void anOperatorsConnectorBelongsToTheTeamAndNeedsThePermission() throws IOException {
    String mappings = statement("Allow", "lambda:*", "*");
    Visitor guest = node.userWith("builder", QUEUES, mappings, IN_B).actingIn(B);
    Things things = new Things(team, "mapped");
    String request =
        "function_name: '" + node.web.url("/mapped") + "' event_source_arn: '{queue-arn}'";
    Told created = Operations.call(guest, "lambda CreateEventSourceMapping", things.fill(request));
    created.done();
    String uuid = created.text().replaceFirst("(?s).*uuid: \"([^\"]*).*", "$1");

    things.call("sqs SendMessage QueueUrl={queue} MessageBody=first").done();
    assertThat(node.web.next("/mapped").body()).contains("first");

    node.userWith("builder", QUEUES, mappings);
    node.awaitOutput(team, "mapping describe " + uuid, "tern:ActInAccount");
    things.call("sqs SendMessage QueueUrl={queue} MessageBody=second").done();
    assertThat(things.call("sqs ReceiveMessage QueueUrl={queue} WaitTimeSeconds=20").get("Body"))
        .isEqualTo("second");
    Operations.call(team, "lambda DeleteEventSourceMapping", "uuid: '" + uuid + "'").done();
  }
}
