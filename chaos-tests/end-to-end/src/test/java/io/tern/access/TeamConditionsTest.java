package io.tern.access;

import static io.tern.access.ClosedNode.B;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tern.commandline.Tern;
import java.io.IOException;
import java.io.StringWriter;
import java.security.GeneralSecurityException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator learns of a team's problems, and its commands act on the account that they name. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TeamConditionsTest {
  private final ClosedNode node;
  private final Visitor team;

  TeamConditionsTest() throws IOException, GeneralSecurityException {
    node = new ClosedNode("team-conditions");
    team = node.user(B, "lead", "*", List.of("*"));
  }

  @AfterAll
  void stop() {
    node.close();
  }

  @Test
  void aFailingEndpointIsShownWithoutItsAddress() throws IOException {
    String topic = team.call("sns CreateTopic", "Name=events").get("TopicArn");
    team.call(
            "sns Subscribe",
            "TopicArn=" + topic,
            "Protocol=http",
            "Endpoint=" + node.web.url("/secret"))
        .done();
    String problem = "A subscription of events needs attention";

    assertThat(node.awaitOutput(node.owner, "overview", problem))
        .contains("events (--account " + B + ")")
        .doesNotContain("secret");
    assertThat(tern("account list")).contains(B + ": " + problem);
    assertThat(node.awaitOutput(team, "account list", problem)).doesNotContain(ClosedNode.A);
    team.call("sns DeleteTopic", "TopicArn=" + topic).done();
  }

  @Test
  void aSuggestedCommandNamesTheAccount() throws IOException {
    run("queue create held --account " + B);
    run("queue pause held --account " + B);

    node.awaitOutput(node.owner, "overview", "tern queue resume --account " + B + " -- held");
    assertThat(tern("queue search * tea")).contains("other accounts that are left out");
    run("queue delete held --account " + B);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "access mode open",
        "access export",
        "cluster settings",
        "encryption status",
        "remote set aws http://localhost:1"
      })
  void aCommandAboutTheClusterRefusesAnAccount(String command) throws IOException {
    assertThat(tern(command + " --account " + B)).contains("takes no --account");
  }

  @ParameterizedTest
  @ValueSource(strings = {"disable", "delete"})
  void aKeyOfAnotherAccountIsLeftAlone(String verb) throws IOException {
    Visitor colleague = node.user(ClosedNode.A, "colleague", "*", List.of("sqs:ListQueues"));

    assertThat(tern("key " + verb + " colleague --account " + B))
        .contains("there is no access key");
    colleague.call("sqs ListQueues").done();
  }

  @Test
  void aRemoteInUseKeepsItsAccount() throws IOException {
    String key = node.log().resolveSibling("owner").toString();
    String remote = "remote set own " + node.address().endpoint() + " --remote-credentials " + key;
    node.role("mover", "'*'");
    run(remote + " --role " + ClosedNode.ROLES + "mover");
    for (String queue : List.of("far", "far --account " + B, "farther")) {
      run("queue create " + queue);
    }
    assertThat(tern("link pull far --from own --account " + B)).contains(B + ":far");

    assertThat(tern(remote + " --role arn:aws:iam::222222222222:role/mover"))
        .contains("a remote of its own");
    assertThat(tern("link delete far* --account " + B))
        .contains("their messages stay there: farther");
  }

  @Test
  void aCommandSlowsDownAtARateLimit() throws IOException {
    node.declare(
        "users { name: 'slow' policies: 'TernFullAccess' calls_per_second: 2 } keys { id: 'slow' user: 'slow' secret: '%s' }"
            .formatted(node.with("slow").secret()));
    run("queue create slowly");
    String[] send =
        ClosedNode.signed(
            node.with("slow"), node.log().resolveSibling("slow"), "queue", "send", "slowly");

    assertThat(Tern.execute("tea\n".repeat(80).getBytes(UTF_8), new StringWriter(), send).out())
        .contains("sent 80 messages");
  }

  private void run(String line) throws IOException {
    assertThat(tern(line)).doesNotStartWith("tern: ");
  }

  private String tern(String line) throws IOException {
    return node.tern(line.split(" ", -1));
  }
}
