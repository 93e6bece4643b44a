package io.tern.access;

import static io.tern.access.ClosedNode.A;
import static io.tern.access.ClosedNode.policy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.proto.cluster.ClusterGrpc;
import io.tern.proto.messaging.MessagingGrpc;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who gets a role of a closed node, and what his session is worth. */
@ExtendWith(SharedNode.class)
class RolesTest {
  private final ClosedNode node;

  RolesTest(ClosedNode node) {
    this.node = node;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          RS256 | rsa   | ``                 | ``                | done
          ES256 | ec    | ``                 | ``                | done
          none  | rsa   | ``                 | ``                | InvalidIdentityToken
          None  | rsa   | ``                 | ``                | InvalidIdentityToken
          HS256 | rsa   | ``                 | ``                | InvalidIdentityToken
          ES256 | rsa   | ``                 | ``                | InvalidIdentityToken
          RS256 | other | ``                 | ``                | InvalidIdentityToken
          RS256 | rsa   | ,'tern'            | ``                | InvalidIdentityToken
          RS256 | rsa   | ','sub'            | /other','sub'     | InvalidIdentityToken
          RS256 | rsa   | 'nbf':1            | 'nbf':1e999999999 | InvalidIdentityToken
          RS256 | rsa   | 'exp':99999999999  | 'exp':1700000000  | ExpiredTokenException
          RS256 | rsa   | ,'exp':99999999999 | ``                | ExpiredTokenException
          RS256 | rsa   | 'pod'              | 'neighbour'       | AccessDenied
          """)
  void onlyATrueTokenOfTheRightPodGetsTheRole(
      String algorithm, String key, String usual, String instead, String answer) {
    signIn(
            node.issuer.token(
                "{'alg':'%s','kid':'%s'}".formatted(algorithm, key),
                node.issuer.claims().replace(usual, instead)))
        .is(answer);
  }

  @Test
  void aSignatureIsGoodForItsOwnTokenOnly() {
    String own = node.issuer.token(Issuer.USUAL, node.issuer.claims());
    String other = node.issuer.token(Issuer.USUAL, "{}");
    String unsigned = own.substring(0, own.lastIndexOf('.'));
    signIn(unsigned + ".").is("InvalidIdentityToken");
    signIn(unsigned + other.substring(other.lastIndexOf('.'))).is("InvalidIdentityToken");
    assertThat(node.nobody.in(signIn(own)).call("sts GetCallerIdentity").get("Arn"))
        .endsWith(":assumed-role/pod/tea");
  }

  @Test
  void aProviderThatDoesNotAnswerIsNamedAsTheCause() {
    String away = node.issuer.url() + "/away";
    node.declare("providers { name: 'away' issuer: '" + away + "' audiences: 'tern' }");
    signIn(node.issuer.token(Issuer.USUAL, node.issuer.claims().replace(node.issuer.url(), away)))
        .is("IDPCommunicationError");
  }

  @Test
  void onlySessionsThatWereEarnedOutlastTheClosing() {
    Things things = new Things(node.owner, "early");
    String assume = things.fill("sts AssumeRole RoleArn={role} RoleSessionName=tea");
    node.mode("OPEN");
    List<Told> earned = List.of(things.call(assume), signIn(things.get("web-token")));
    List<Told> given =
        List.of(
            things.call(node.with("stranger"), assume),
            signIn(node.issuer.token("{'alg':'none'}", node.issuer.claims())));
    node.mode("CLOSED");
    earned.forEach(session -> node.nobody.in(session).call("sqs ListQueues").done());
    given.forEach(
        session -> node.nobody.in(session).call("sqs ListQueues").is("InvalidClientTokenId"));
  }

  @Test
  void aSessionIsNoMoreThanWasAskedFor() {
    Things things = new Things(node.owner, "narrow");
    String assume = "sts AssumeRole RoleArn={role} RoleSessionName=tea ";
    String declared = "PolicyArns.member.1.arn=arn:aws:iam::" + A + ":policy/";
    for (String bounds :
        List.of(
            declared + "TernSend",
            "Policy={\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"sqs:Send*\",\"Resource\":\"*\"}}")) {
      Visitor session = node.owner.in(things.call(assume + bounds));
      things.call(session, "sqs SendMessage QueueUrl={queue} MessageBody=tea").done();
      session.call("sqs ListQueues").refused();
    }
    things.call(assume + declared + "missing").is("MalformedPolicyDocument");
    things.call(assume + "Policy={}").is("MalformedPolicyDocument");
    things.call(assume + "Tags.member.1.Key=a Tags.member.1.Value=b").is("ValidationError");
    things.call(assume.replace("{role}", ClosedNode.ROLES + "admins/narrow")).is("AccessDenied");
  }

  @Test
  void sessionsThatAreCalledBackEndWithTheirStreams() {
    Things things = new Things(node.owner, "revoked");
    Visitor session =
        node.owner.in(things.call("sts AssumeRole RoleArn={role} RoleSessionName=tea"));
    try (Talk<?, ?> stream = session.talk(MessagingGrpc.getConsumeMethod())) {
      stream
          .say(things.fill("open { queue_url: '{filled-queue}' }"), "credit { messages: 1 }")
          .done();
      node.declare(
          "roles { name: 'revoked' policies: 'TernFullAccess' revoked_before: 99999999999 trust: '"
              + policy("Allow", "sts:*", "'*'")
              + "' }");
      stream.say().is("InvalidClientTokenId");
    }
    session.call("sqs ListQueues").is("InvalidClientTokenId");
  }

  @Test
  void aThoroughChangeOfTheDataKeyEndsSessionsThatAreInUse() {
    Things things = new Things(node.owner, "swept");
    Visitor session =
        node.owner.in(things.call("sts AssumeRole RoleArn={role} RoleSessionName=tea"));
    try (Talk<?, ?> stream = session.talk(MessagingGrpc.getConsumeMethod())) {
      stream
          .say(things.fill("open { queue_url: '{filled-queue}' }"), "credit { messages: 1 }")
          .done();
      await()
          .atMost(ClosedNode.WITHIN)
          .untilAsserted(
              () -> node.owner.grpc(ClusterGrpc.getRotateDataKeyMethod(), "thorough: true").done());
      stream.say().is("InvalidClientTokenId");
    }
    session.call("sqs ListQueues").is("InvalidClientTokenId");
  }

  /** The trust policy is written as for AWS. */
  private Told signIn(String token) {
    String role =
        node.role(
            "pod",
            ("{'Federated':'arn:aws:iam::000000000000:oidc-provider/ISSUER'},"
                    + "'Condition':{'StringEquals':{'ISSUER:sub':'pod','ISSUER:aud':'tern'}}")
                .replace("ISSUER", node.issuer.url().substring("http://".length())));
    return node.nobody.call(
        "sts AssumeRoleWithWebIdentity",
        "RoleArn=" + role,
        "RoleSessionName=tea",
        "WebIdentityToken=" + token);
  }
}
