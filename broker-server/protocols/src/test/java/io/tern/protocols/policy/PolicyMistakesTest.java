package io.tern.protocols.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.protocols.policy.PolicyReader.Owner;
import io.tern.protocols.policy.Verdict.Reason;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Parts of a policy that can never match are found, and a policy that has them still loads. */
class PolicyMistakesTest {
  private static final String ACCOUNT = "000000000000";

  private static final String ALL = "'Action':'*','Resource':'*'";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'Action':'PurgeQueue','Resource':'*' | the nearest is sqs:PurgeQueue",
        "'Action':'sqs:PurgeQueue, sqs:DeleteQueue','Resource':'*' | several actions as a list",
        "'Action':'“sqs:PurgeQueue”','Resource':'*' | <U+201C>sqs:PurgeQueue<U+201D>",
        "'Action':'sqs:PurgeQueue\\u00a0','Resource':'*' | sqs:PurgeQueue<U+00A0>",
        "'Action':'','Resource':'*' | not of the form service:name",
        "'Action':'*','Resource':'arn:aws:sqs:*:*:orders, arn:aws:sqs:*:*:b' | no name contains",
        ALL + ",'Condition':{'Bool':{'aws:SecureTransport':'no'}} | not true or false",
        ALL + ",'Condition':{'Null':{'aws:SourceVpc':'yes'}} | not true or false",
        ALL + ",'Condition':{'IpAddress':{'aws:SourceIp':'10.0.0.*'}} | not an IP address",
        ALL + ",'Condition':{'NumericLessThan':{'aws:EpochTime':'soon'}} | not a number",
        ALL + ",'Condition':{'DateLessThan':{'aws:CurrentTime':'1.1.2030'}} | not an ISO 8601 date",
      })
  void aMalformedPartRefusesANewPolicyButNotAStoredOne(String parts, String reason) {
    PolicyDocument policy = deny(parts);
    assertThat(PolicyMistakes.refusal(text(parts), "", Owner.IDENTITY).orElseThrow())
        .contains(reason);
    assertThat(PolicyMistakes.refusal(text(parts), text(parts), Owner.IDENTITY)).isEmpty();
    assertThat(PolicyAdvice.of(policy)).singleElement().asString().contains(reason);
    assertThat(purge(new Policies(List.of(policy), null, null, null)).reason())
        .isEqualTo(Reason.IDENTITY_SILENT);
  }

  @ParameterizedTest
  @CsvSource({
    "sqs:PurgeQeue, the nearest is sqs:PurgeQueue.",
    "sqs:RecieveMessage, the nearest is sqs:ReceiveMessage.",
    "sns:Pubilsh*, the nearest is sns:Publish.",
    "sgs:PurgeQueue, the nearest is sqs:PurgeQueue.",
    "tern:BackupPartitions, the nearest is tern:BackUpPartition.",
    "sts:AsumeRole, the nearest is sts:AssumeRole.",
    "sqs:SendMessageBatch, batch requests are authorized by sqs:SendMessage."
  })
  void anUnknownActionIsAcceptedWithAWarning(String action, String hint) {
    String parts = "'Action':'" + action + "','Resource':'*'";
    PolicyDocument policy = deny(parts);
    assertThat(PolicyMistakes.refusal(text(parts), "", Owner.IDENTITY)).isEmpty();
    assertThat(PolicyAdvice.of(policy))
        .containsExactly(
            "Statement 1 has the action '" + action + "', which matches nothing; " + hint);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ALL,
        "'Action':['SQS:sendmessage','sqs:SendMessageBatch','sqs*','sns:Get?opic*'],'Resource':'*'",
        "'Action':['kms:Decrypt','execute-api:Invoke','sns:Receive','tern:ReadMetrics'],'Resource':'*'",
        "'Action':'*','Resource':['arn:aws:s3:::a b','arn:aws:sqs:*:*:${aws:username, x}']",
        ALL + ",'Condition':{'Bool':{'aws:SecureTransport':[false,'True']}}"
      })
  void whatPeopleWriteForAwsIsNoMistake(String parts) {
    assertThat(PolicyAdvice.of(deny(parts))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Allow", "Deny"})
  void aStatementWithoutPrincipalAppliesToNobody(String effect) {
    String text = "{\"Statement\":{\"Effect\":\"" + effect + "\",\"Action\":\"*\"}}";
    PolicyDocument policy = PolicyReader.readStored(text);
    assertThat(purge(new Policies(List.of(), null, null, policy)).reason())
        .isEqualTo(Reason.IDENTITY_SILENT);
    assertThat(PolicyAdvice.of(policy))
        .containsExactly("Statement 1 names no Principal, so it applies to nobody.");
    assertThat(PolicyReader.readStored(text, Owner.TRUST).problem()).contains("Principal");
  }

  private static PolicyDocument deny(String parts) {
    return PolicyReader.read("", text(parts), Owner.IDENTITY);
  }

  private static String text(String parts) {
    return ("{'Version':'2012-10-17','Statement':{'Effect':'Deny'," + parts + "}}")
        .replace('\'', '"');
  }

  private static Verdict purge(Policies policies) {
    return AccessRules.decide(
        new Question(
            new Principal.User(ACCOUNT, "/", "ann", "AIDAANN"),
            "sqs:PurgeQueue",
            "arn:aws:sqs:us-east-1:000000000000:orders",
            ACCOUNT,
            Map.of("aws:securetransport", List.of("false"))),
        policies);
  }
}
