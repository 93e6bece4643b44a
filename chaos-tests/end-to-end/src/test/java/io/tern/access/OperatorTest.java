package io.tern.access;

import static io.tern.access.ClosedNode.A;
import static io.tern.access.ClosedNode.WITHIN;
import static io.tern.access.ClosedNode.policy;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.TlsFiles;
import io.tern.proto.messaging.MessagingGrpc;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The file, the commands and the log, as the operator of a closed node uses them. */
@Tag("system")
@ExtendWith(SharedNode.class)
class OperatorTest {
  private final ClosedNode node;

  OperatorTest(ClosedNode node) {
    this.node = node;
  }

  @Test
  void aFileIsReadHoweverItWasSavedAndItsExportSaysTheSame(@TempDir Path folder)
      throws IOException {
    String text =
"""
\uFEFFformat: tern
access:
  users: {clerk: {policies: TernSend}}
  accounts:
    222222222222:
      policies: {lists: {Statement: {Effect: Allow, Action: "sqs:ListQueues", Resource: "*"}}}
      groups: {office: {policies: lists}}
      users: {clerk: {groups: office, keys: [{id: clerk, secretFile: secret, callsPerSecond: 50}]}}
"""
            .replace("\n", "\r\n");
    Files.writeString(folder.resolve("secret"), "\uFEFF" + node.with("clerk").secret() + " \r\n");
    for (Charset charset : List.of(UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
      assertThat(
              node.tern(
                  "access",
                  "apply",
                  "--prune",
                  Files.writeString(folder.resolve("file"), text, charset).toString()))
          .contains(charset.equals(UTF_8) ? "created key clerk" : "nothing to change");
    }
    node.with("clerk").call("sqs ListQueues").done();
    String exported = node.tern("access", "export").replaceAll("(?m)^tern: .*", "");
    assertThat(
            node.tern(
                "access",
                "apply",
                "--dry-run",
                Files.writeString(folder.resolve("file"), exported).toString()))
        .doesNotContain("clerk", "office", "lists", "created", "removed", "tern:");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          users: {u: {keys: [{id: abcd, disabled: yes}]}}          | is neither true nor false
          users: {u: {keys: [{id: abcd, secretFile: empty}]}}      | has no secret in it
          users: {u: {keys: [{id: abcd}]}, v: {keys: [{id: abcd}]}} | is declared twice
          users: {u: {callsPerSecond: 4294967296}}                 | is too large
          users: {u: {account: 333333333333}}                      | 333333333333, which is not declared
          policies: {TernSend: {}}                                 | give yours another name
          providers: {p: {issuer: i, audience: a, keys: {a: b}}}   | the keys of the provider p
          """)
  void aMistakeIsNamed(String access, String words, @TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("empty"), "\n");
    assertThat(apply(folder, access)).contains(words);
  }

  @Test
  void providersAreCheckedAndExportedWithTheSourceOfTheirKeys(@TempDir Path folder)
      throws IOException {
    String ca = TlsFiles.make(folder.resolve("tls"), 1).text("ca.crt").replace("\n", "\\n");
    String providers =
        """
        providers: {
          company: {issuer: 'https://sso.example', audience: a, ca: "%s"},
          cluster: {issuer: 'https://cluster.example', audience: a, keysFromKubernetes: true},
          plain: {issuer: 'http://sso.example', audience: a}}\
        """
            .formatted(ca)
            .replace("\n", " ");
    assertThat(apply(folder, providers))
        .contains("created provider company", "plain fetches its keys without TLS");
    assertThat(node.tern("access", "export")).contains("BEGIN CERTIFICATE", "keysFromKubernetes");
    assertThat(
            apply(folder, "providers: {twin: {issuer: '" + node.issuer.url() + "', audience: a}}"))
        .contains("pods and twin have the same issuer");
    assertThat(apply(folder, "providers: {}")).contains("removed provider company");
  }

  @Test
  void aFileWithANameRemovesOnlyItsOwn(@TempDir Path folder) throws IOException {
    Path named = folder.resolve("named");
    Files.writeString(named, "{format: tern, access: {users: {charted: {}}}}");
    assertThat(node.tern("access", "apply", "--name=chart", named.toString()))
        .contains("created user charted");
    assertThat(apply(folder, "users: {manual: {}}")).doesNotContain("charted");
    Files.writeString(named, "{format: tern, access: {}}");
    assertThat(node.tern("access", "apply", "--prune", "--name=chart", named.toString()))
        .contains("removed user charted")
        .doesNotContain("manual");
  }

  @Test
  void onlyAdministratorsShareWhatImportsHaveApplied() {
    Visitor importer = node.user(A, "importer", "*", List.of("sqs:*"));
    importer
        .grpc(
            MessagingGrpc.getWriteAppliedMethod(), "replacements { after { key: 7 spent: 4711 } }")
        .done();

    assertThat(importer.grpc(MessagingGrpc.getReadAppliedMethod(), "keys: 7").text())
        .contains("4711");
    assertThat(node.owner.grpc(MessagingGrpc.getReadAppliedMethod(), "keys: 7").text())
        .doesNotContain("spent");
  }

  @Test
  void whatGoesLeavesNothingBehind(@TempDir Path folder) throws IOException {
    String user = "users: {passing: {groups: team, boundary: TernSend}}";
    assertThat(apply(folder, "groups: {team: {}}, " + user)).contains("created user passing");
    assertThat(apply(folder, user)).contains("team, which is not declared");
    assertThat(node.tern("user", "create", "passing", "--policy", "TernFullAccess"))
        .contains("changed user");
    assertThat(node.tern("access", "check", "--user", "passing", "--action", "tern:DrainNode"))
        .contains("arn:aws:tern:::cluster because no permissions boundary");
    assertThat(node.tern("key", "create", "--user", "passing", "--access-key", "extra"))
        .contains("created key");
    assertThat(apply(folder, ""))
        .containsSubsequence("removed key extra", "removed user passing", "removed group team");
  }

  @Test
  void theLogOfAProgramWithoutAKeySuggestsWhatItNeeds(@TempDir Path folder) throws IOException {
    Things things = new Things(node.owner, "legacy");
    Visitor dummy = node.with("dummy");
    String send = things.fill("sqs SendMessage QueueUrl={queue} MessageBody=tea");
    node.mode("LOG");
    List<Told> answers =
        List.of(
            dummy.call("sqs CreateQueue", "QueueName=*"),
            dummy.call(
                "sqs CreateQueue",
                "QueueName=access=refused caller=dummy key= address= action=sqs:* resource=* reason=IDENTITY_SILENT"),
            things.call(dummy, send));
    node.mode("CLOSED");
    answers.getLast().done();
    assertThat(node.logLine("would-refuse", "user/dummy", "sqs:SendMessage"))
        .contains("\"missing\"");
    String suggested =
        ClosedNode.command("access", "suggest", "--user", "dummy", node.log().toString());
    assertThat(suggested)
        .startsWith("tern: unauthenticated-dummy is for calls without a valid signature");
    suggested = suggested.substring(suggested.indexOf('{'));
    assertThat(suggested).contains(things.get("queue-arn")).doesNotContain("*");
    assertThat(
            node.tern(
                "access",
                "apply",
                "--prune",
                Files.writeString(folder.resolve("file"), suggested).toString()))
        .contains("created policy unauthenticated-dummy");
    node.declare(
        "users { name: 'legacy' policies: 'unauthenticated-dummy' } keys { id: 'dummy' user: 'legacy' secret: '"
            + dummy.secret()
            + "' }");
    things.call(dummy, send).done();
    things.call(dummy, "sqs PurgeQueue QueueUrl={queue}").refused();
    assertThat(apply(folder, "")).contains("legacy still names unauthenticated-dummy");
    assertThat(node.tern("user", "delete", "legacy")).contains("removed key dummy");
  }

  @Test
  void theAuditLogTellsWhoAndWhyButNoSecret() throws IOException {
    Things things = new Things(node.owner, "audited");
    Visitor watched = node.user(A, "watched", "*", List.of("*"));
    things.queuePolicy(policy("Deny", "sqs:PurgeQueue", "'*','Sid':'Never'"));
    Visitor session =
        watched.in(things.call(watched, "sts AssumeRole RoleArn={role} RoleSessionName=tea"));
    new Visitor(node, session.key(), "guess", session.token())
        .call("sqs ListQueues")
        .is("SignatureDoesNotMatch");
    things
        .call("sns Subscribe TopicArn={topic} Protocol=sms Endpoint=user:hidden-password")
        .is("InvalidParameter");
    HttpResponse<String> refusal =
        watched.post("sqs PurgeQueue", "QueueUrl=" + things.get("queue"));
    assertThat(
            node.logLine(refusal.headers().firstValue("x-amzn-RequestId").orElseThrow())
                .replace('"', '\''))
        .contains(
            "'eventName':'PurgeQueue'",
            "'action':'sqs:PurgeQueue'",
            "'ARN':'" + things.get("queue-arn"),
            "'userName':'watched'",
            "'decidedBy':'Never'",
            "'readOnly':false",
            "'eventID':");
    assertThat(node.logLine("access=refused", session.key()))
        .contains("\"errorCode\":\"SignatureDoesNotMatch\"");
    assertThat(node.logLine("access=owner")).contains("tls=false");
    assertThat(Files.readString(node.log()))
        .contains(
            "operation=ApplyAccess",
            "operation=AssumeRole",
            "kind=USER account=" + A + " name=watched")
        .doesNotContain("the-long-secret", "hidden-password", session.token(), session.secret());
  }

  @Test
  void theListOfKeysTellsWhichAreUsed() {
    Visitor unused = node.user(A, "resting", "*", List.of());
    node.user(A, "working", "*", List.of("*")).call("sqs ListQueues").done();
    await()
        .atMost(WITHIN)
        .untilAsserted(() ->
            assertThat(node.tern("key", "list"))
                .containsPattern("working .*Z +\\S+Z")
                .doesNotContainPattern(unused.key() + " .*Z +\\S+Z"));
  }

  private String apply(Path folder, String access) throws IOException {
    return node.tern(
        "access",
        "apply",
        "--prune",
        Files.writeString(folder.resolve("file"), "{format: tern, access: {" + access + "}}")
            .toString());
  }
}
