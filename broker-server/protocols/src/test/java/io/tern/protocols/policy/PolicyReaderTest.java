package io.tern.protocols.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.protocols.policy.PolicyReader.Owner;
import io.tern.state.limits.AccessLimits;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What cannot be used is refused with a reason, and what is long costs no more than it is long. */
class PolicyReaderTest {
  private static final String ACCOUNT = "000000000000";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "\"Action\": \"sqs:*\", \"Action\": \"*\", \"Resource\": \"*\" | has a duplicate key",
        "\"Action\": \"*\", \"NotAction\": \"sqs:*\", \"Resource\": \"*\" | exactly one of Action",
        "\"Action\": \"*\" | exactly one of Resource and NotResource",
        "\"Action\": \"*\", \"Resource\": \"orders\" | neither an ARN nor an asterisk: orders",
        "\"Action\": \"*\", \"Resource\": \"arn:aws:sqs:*:${aws:username}:q\" | a variable only in the last",
        "\"Action\": \"*\", \"Resource\": \"*\", \"Principal\": \"*\" | must not have a Principal",
        "\"Action\": \"*\", \"Resource\": \"*\", \"Condition\": {\"Like\": {\"a\": \"b\"}} | Like",
        "\"Action\": \"*\", \"Resource\": \"*\", \"Condition\": {\"NullIfExists\": {\"a\": \"true\"}}"
            + " | an unknown operator: NullIfExists",
      })
  void aMistakeIsNamed(String parts, String reason) {
    String policy =
        "{\"Version\": \"2012-10-17\", \"Statement\": {\"Effect\": \"Allow\", " + parts + "}}";
    assertThatThrownBy(() -> PolicyReader.read("", policy, Owner.IDENTITY))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(reason);
  }

  /** What is not compared must neither open a door nor leave one open. */
  @ParameterizedTest
  @ValueSource(strings = {"*x", "*"})
  void aValueThatIsTooLongAllowsNothingAndForbids(String pattern) {
    String client = "x".repeat(AccessLimits.COMPARED_CHARACTERS + 1);
    assertThat(decide("Allow", pattern, client).isAllowed()).isFalse();
    assertThat(decide("Deny", "never", client).isForbidden()).isTrue();
    assertThat(decide("Allow", pattern, client.substring(1)).isAllowed()).isTrue();
  }

  /** A matcher that goes back to each asterisk would be at it for years. */
  @Test
  void manyAsterisksAreNoWork() {
    String pattern = "*x".repeat(AccessLimits.COMPARED_CHARACTERS / 4) + "*y";
    assertThat(decide("Allow", pattern, "x".repeat(AccessLimits.COMPARED_CHARACTERS)).isAllowed())
        .isFalse();
  }

  /** A value may hold a colon; it stays in the part of the ARN where its variable stands. */
  @Test
  void aValueDoesNotReachIntoTheNextPartOfAnArn() {
    String condition = "\"ArnLike\": {\"aws:SourceArn\": \"arn:aws:sns:${aws:UserAgent}:t\"}";
    assertThat(decided("Allow", condition, "eu-west-1:" + ACCOUNT).isAllowed()).isFalse();
    assertThat(decided("Allow", condition.replace(":t", ":*:t"), "eu-west-1").isAllowed()).isTrue();
  }

  private static Verdict decide(String effect, String pattern, String client) {
    return decided(effect, "\"StringLike\": {\"aws:UserAgent\": \"" + pattern + "\"}", client);
  }

  private static Verdict decided(String effect, String condition, String client) {
    String policy =
        """
        {"Version": "2012-10-17", "Statement":
          {"Effect": "%s", "Action": "*", "Resource": "*", "Condition": {%s}}}
        """
            .formatted(effect, condition);
    Question question =
        new Question(
            new Principal.User(ACCOUNT, "/", "ann", "AIDAANN"),
            "sqs:SendMessage",
            "arn:aws:sqs:eu-west-1:000000000000:orders",
            ACCOUNT,
            Map.of(
                "aws:useragent", List.of(client),
                "aws:sourcearn", List.of("arn:aws:sns:eu-west-1:000000000000:t")));
    return AccessRules.decide(
        question,
        new Policies(List.of(PolicyReader.read("", policy, Owner.IDENTITY)), null, null, null));
  }
}
