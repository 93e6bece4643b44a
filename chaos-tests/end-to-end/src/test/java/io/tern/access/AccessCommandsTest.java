package io.tern.access;

import static io.tern.access.ClosedNode.A;
import static org.assertj.core.api.Assertions.assertThat;

import io.tern.commandline.Tern;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What the command tern tells people and scripts about keys and permissions. */
@Tag("system")
@ExtendWith(SharedNode.class)
class AccessCommandsTest {
  private final ClosedNode node;

  AccessCommandsTest(ClosedNode node) {
    this.node = node;
  }

  @Test
  void aRefusedKeyIsExplained(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("key");
    for (String list : List.of("queue list", "topic list", "user list")) {
      assertThat(as(new Visitor(node, "", "unused", ""), file, list))
          .contains(
              "the cluster requires authentication, and no access key was given; use --credentials");
    }
    assertThat(as(node.with("stranger"), file, "queue list"))
        .contains("the access key stranger from " + file + " is unknown or disabled");
    assertThat(as(new Visitor(node, node.owner.key(), "guess", ""), file, "queue list"))
        .contains("OWNER from " + file + " was used with the wrong secret");
    assertThat(as(node.user(A, "powerless", "*", List.of()), file, "queue list"))
        .contains("user/powerless is not authorized");
  }

  @Test
  void aSearchOfSeveralQueuesSkipsThoseThatAreDenied(@TempDir Path folder) throws IOException {
    for (String queue : List.of("searched-a", "searched-b")) {
      var _ = new Things(node.owner, queue).get("filled-queue");
    }
    Visitor reader =
        node.userWith(
            "searcher",
            "{'Effect':'Allow','Action':'sqs:*','Resource':'*'}",
            "{'Effect':'Deny','Action':'sqs:*','Resource':'arn:aws:sqs:*:*:searched-a'}");
    Path file = folder.resolve("key");

    assertThat(as(reader, file, "queue search searched-* tea"))
        .contains("queue searched-b ", "found 1; queues skipped for lack of permission: 1");
    assertThat(as(reader, file, "queue search searched-a tea")).contains("is not authorized");
  }

  @Test
  void aCheckTakesRoleNamesAndCanTellScriptsOfARefusal() throws IOException {
    node.user(A, "checked", "*", List.of("sts:AssumeRole"));
    node.declare(
        "roles { name: 'viewer' path: '/team/' policies: 'TernReadOnly' trust: '%s' }"
            .formatted(ClosedNode.policy("Allow", "sts:AssumeRole", "{'AWS':'" + A + "'}")));
    assertThat(check("--user=viewer --action=sqs:ListQueues --exit-code")).isEqualTo(0);
    assertThat(check("--user=viewer --action=sqs:PurgeQueue --exit-code")).isEqualTo(1);
    assertThat(check("--user=viewer --action=sqs:PurgeQueue")).isEqualTo(0);
    assertThat(check("--user=checked --action=sts:AssumeRole --resource=viewer --exit-code"))
        .isEqualTo(0);
    assertThat(node.tern("access", "check", "--user=absent", "--action=sqs:ListQueues"))
        .contains("there is no user or role 'absent'");
  }

  @Test
  void aTeamWithTheIdOfTheClustersAccountIsPointedOut(@TempDir Path folder) throws IOException {
    String team = "{format: tern, access: {accounts: {'%s': {users: {lead: {}}}}}}";
    Path file = folder.resolve("team.yaml");
    String[] dryRun = {"access", "apply", "--dry-run", "--name=team", file.toString()};

    Files.writeString(file, team.formatted(A));
    assertThat(node.tern(dryRun)).contains(A + " is the cluster's own account");
    Files.writeString(file, team.formatted("999999999999"));
    assertThat(node.tern(dryRun)).contains("lead").doesNotContain("own account");
  }

  @Test
  void aSessionDoesNotLockItselfOut(@TempDir Path folder) throws IOException {
    String role = "roles: {operator: {trust: %s, policies: [%s], revokedBefore: %d}}";
    String trust = ClosedNode.policy("Allow", "sts:AssumeRole", "{'AWS':'" + A + "'}");
    Path file = folder.resolve("file");
    Path key = folder.resolve("key");
    String apply = "access apply --prune --name=operators " + file;
    write(file, role.formatted(trust, "TernFullAccess", 0));
    assertThat(as(node.owner, key, apply)).contains("created role operator");
    Visitor session =
        node.owner.in(
            node.user(A, "assuming", "*", List.of("sts:AssumeRole"))
                .call(
                    "sts AssumeRole",
                    "RoleArn=" + ClosedNode.ROLES + "operator",
                    "RoleSessionName=tea"));
    for (String access :
        List.of(
            "",
            role.formatted(trust, "TernSend", 0),
            role.formatted(trust, "TernFullAccess", 99_999_999_999L))) {
      write(file, access);
      assertThat(as(session, key, apply)).as(access).contains("locks out the caller");
    }
    assertThat(as(session, key, "key disable assuming")).contains("locks out the caller");
    write(file, role.formatted(trust, "TernFullAccess, TernSend", 0));
    assertThat(as(session, key, apply)).isEqualTo("changed role operator\n");
  }

  @Test
  void anEmptyTagIsKept() throws IOException {
    node.declare("users { name: 'labelled' tags { key: 'on-call' value: '' } }");
    assertThat(node.tern("access", "export")).contains("\"on-call\":\"\"");
  }

  private static void write(Path file, String access) throws IOException {
    Files.writeString(file, "{format: tern, access: {" + access + "}}");
  }

  private int check(String options) throws IOException {
    return Tern.execute(
            ClosedNode.signed(
                node.owner,
                node.log().resolveSibling("owner"),
                ("access check " + options).split(" ", -1)))
        .exit();
  }

  private static String as(Visitor who, Path keyFile, String words) throws IOException {
    return ClosedNode.command(ClosedNode.signed(who, keyFile, words.split(" ", -1)));
  }
}
