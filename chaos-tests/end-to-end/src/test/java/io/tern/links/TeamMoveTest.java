package io.tern.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.Concurrently;
import io.tern.commandline.Outcome;
import io.tern.setup.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** An operator moves teams with accounts of their own from another server, as moving.md says. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TeamMoveTest {
  private static final String SHOP = "111111111111";
  private static final String BILLING = "222222222222";
  private static final String LAB = "333333333333";

  private final TeamSite old;
  private final TeamSite tern;

  TeamMoveTest() throws IOException {
    List<String> accounts = List.of(SHOP, BILLING, LAB);
    Path folder = Files.createTempDirectory(Checkout.tests("target"), "teams").toAbsolutePath();
    old = new TeamSite("teams-old", folder, accounts);
    tern = new TeamSite("teams-new", folder, accounts);
    tern.tern("remote set lab " + old.asRemote(LAB)).done();
  }

  @AfterAll
  void stop() {
    tern.close();
    old.close();
  }

  @Test
  void twoAccountsMoveUnderTrafficAndOneGoesBack() {
    Concurrently.forEach(
        List.of(SHOP, BILLING),
        account -> {
          try (Team team = new Team(account, old)) {
            moveIn(team);
            as(team, "queue redrive failed").done();
            tern.sqs(account).startMessageMoveTask(r -> r.sourceArn(arn(account, "failed.fifo")));
            if (account.equals(BILLING)) {
              goBack(team);
            }
            TeamSite last = account.equals(BILLING) ? old : tern;
            team.awaitRound();
            team.deployStandard(null, last);
            team.deployFifo(null, last);
            team.awaitEverything();
            assertThat(as(team, "link list").done().out()).contains("no links");
          }
        });
  }

  private void moveIn(Team team) {
    String remote = "old-" + team.account;
    as(team, "import --dry-run " + old.asSource(team.account)).done();
    as(team, "import " + old.asSource(team.account)).done();
    tern.tern("remote set " + remote + " " + old.asRemote(team.account)).done();

    team.deployStandard(old, old, tern);
    assertThat(links(team, "link pull * --only standard --from " + remote)).isEqualTo(31);
    team.awaitRound();
    team.deployStandard(tern, tern);
    assertThat(links(team, "link wait * --only standard --empty-for 1s")).isEqualTo(31);
    assertThat(links(team, "link delete * --only standard")).isEqualTo(31);

    assertThat(links(team, "link pull * --only fifo --from " + remote)).isEqualTo(9);
    team.deployFifo(old, tern);
    team.awaitRound();
    team.deployFifo(null, tern);
    assertThat(links(team, "link wait * --only fifo --empty-for 1s")).isEqualTo(9);
    assertThat(links(team, "link delete * --only fifo")).isEqualTo(9);
    team.deployFifo(tern, tern);
  }

  private void goBack(Team team) {
    await().atMost(Site.WITHIN).until(() -> Site.count(tern.sqs(team.account), "failed.fifo") == 0);
    team.deployStandard(tern, old);
    team.deployFifo(tern, old);
    team.awaitRound();
    assertThat(links(team, "link push * --to old-" + team.account)).isEqualTo(40);
    team.awaitRound();
    team.deployStandard(old, old);
    team.deployFifo(null, old);
    assertThat(links(team, "link wait * --empty-for 1s")).isEqualTo(40);
    assertThat(links(team, "link delete *")).isEqualTo(40);
    team.deployFifo(old, old);
  }

  @Test
  void noCommandLeavesMessagesBehindWithoutSayingSo() {
    String some = "queues: {left-a: {deadLetters: {queue: dump, maxReceives: 9}}, dump: {}";
    old.define(LAB, some + ", left-b: {}, left-c: {}}");
    tern.define(LAB, some + ", left-c: {}}");

    refused(lab("link pull lefty* --from lab"), "no queue of the remote matches 'lefty*'");
    refused(lab("link pull left-* --from lab"), "linked 2 of 3", "left-b: ", "does not exist");
    var _ = Site.queue(tern.sqs(LAB), "left-b", Map.of());
    assertThat(lab("link wait left-* --empty-for 0s").err())
        .contains("no link, and are not waited for: left-b");
    Outcome repeated = lab("link pull left-* --from lab");
    assertThat(repeated.exit()).isZero();
    assertThat(repeated.err()).contains("their messages stay behind: dump");
    refused(lab("link push left-* --to lab"), "linked 0 of 3", "in the other direction");

    lab("link pause left-* --except left-a").done();
    old.sqs(LAB).sendMessage(r -> r.queueUrl("left-b").messageBody("tea"));
    refused(
        lab("link delete left-*"), "nothing was deleted", LAB + ":left-b\" still has 1 messages");
    refused(lab("link wait left-a left-b --for 0s --empty-for 0s"), "the link's state is paused");
    old.sqs(LAB).deleteQueue(r -> r.queueUrl("left-c"));
    refused(lab("link delete left-c"), "cannot be counted");
    lab("link delete left-a").done();
    assertThat(lab("link delete left-a left-b left-c --force").done().out().lines())
        .containsExactly(
            "link \"left-a\" does not exist",
            "link \"left-b\" is deleted",
            "link \"left-c\" is deleted");
    lab("link delete left-*").done();
  }

  @Test
  void aTeamsLinkNeedsThePermissionToActInItsAccount() {
    old.define(LAB, "queues: {guarded: {}}");
    tern.define(LAB, "queues: {guarded: {}}");
    String pull = "link pull " + arn(LAB, "guarded") + " --from lab";
    String link = LAB + ":guarded";
    refused(tern.tern(TeamSite.CLERK, pull), "tern:ActInAccount");
    tern.tern(pull).done();

    for (String words :
        List.of(
            "link pause " + link,
            "link resume " + link,
            "link delete --force " + link,
            "link pause guarded --account " + LAB,
            "remote set lab " + tern.url())) {
      refused(tern.tern(TeamSite.CLERK, words), "tern:ActInAccount");
    }
    assertThat(tern.tern(TeamSite.CLERK, "link list").done().out()).contains(link);
    refused(tern.tern(LAB, "link list"), "tern:DescribeLinks");
    assertThat(tern.tern("link delete *").done().out()).contains("no links");

    String exported = lab("export --prefix guarded").out();
    assertThat(exported)
        .contains(
            "links:\n  guarded:",
            "role: " + TeamSite.role(LAB),
            "externalId: " + TeamSite.EXTERNAL_ID);
    assertThat(tern.tern("export").out()).doesNotContain("guarded");
    lab("link delete guarded").done();
  }

  @Test
  void aRoleThatCannotBeAssumedIsNamed() {
    tern.tern("remote set distrusted " + old.asRemote(LAB) + "-not").done();
    refused(lab("link pull * --from distrusted"), "answers 403 for the role " + TeamSite.role(LAB));
    refused(lab("import --dry-run " + old.asSource(LAB) + "-not"), "refused AssumeRole");
  }

  @Test
  void aDeadLetterKeepsOnlyASourceThatUsesItsQueueHere() {
    String policy = ": {deadLetters: {queue: bin, maxReceives: 1}}";
    old.define(LAB, "queues: {bin: {}, there" + policy + ", payroll" + policy + "}");
    tern.define(LAB, "queues: {bin: {}, here" + policy + ", payroll: {}}");
    for (String queue : List.of("there", "payroll")) {
      old.sqs(LAB).sendMessage(r -> r.queueUrl(queue).messageBody(queue));
      old.fail(LAB, queue);
    }
    lab("link pull here --remote-queue there --from lab").done();
    lab("link pull bin --from lab").done();

    assertThat(Site.take(tern.sqs(LAB), "bin", 2))
        .extracting(
            each -> each.body() + " " + each.attributesAsStrings().get("DeadLetterQueueSourceArn"))
        .containsExactlyInAnyOrder("there " + arn(LAB, "here"), "payroll null");
    lab("link delete here bin --force").done();
  }

  @Test
  void aDryRunNamesWhatWouldBehaveDifferently() {
    old.define(
        LAB,
        """
        queues:
          fenced:
            attributes:
              Policy: '{"Statement": {"Effect": "Deny", "Principal": "*", "Action": "sqs:SendMessage", "Condition": {"StringNotEquals": {"aws:SourceVpce": "vpce-1"}}}}'
          fenced.fifo: {attributes: {DeduplicationScope: messageGroup, FifoThroughputLimit: perMessageGroupId}}
        """);
    assertThat(lab("import --dry-run --prefix fenced " + old.asSource(LAB)).done().out())
        .contains(
            "differs from AWS: queue \"fenced\": Statement 1 denies every request",
            "differs from AWS: queue \"fenced.fifo\": FifoThroughputLimit has no effect.");
  }

  private Outcome as(Team team, String words) {
    return tern.tern(words + " --account " + team.account);
  }

  private Outcome lab(String words) {
    return tern.tern(words + " --account " + LAB);
  }

  /** How many links the command has worked on. */
  private int links(Team team, String words) {
    return as(team, words + " --output json").json().path("links").size();
  }

  private static String arn(String account, String queue) {
    return "arn:aws:sqs:us-east-1:" + account + ":" + queue;
  }

  private static void refused(Outcome outcome, String... causes) {
    assertThat(outcome.err()).contains(causes);
    assertThat(outcome.exit()).isEqualTo(1);
  }
}
