package io.tern.protocols.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.protocols.policy.PolicyReader.Owner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who saves a policy with a trap is told, and nobody else. */
class PolicyAdviceTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "\"ForAllValues:StringEquals\": {\"aws:TagKeys\": \"team\"} | aws:tagkeys",
        "\"StringNotEquals\": {\"aws:SourceAccount\": \"1\"} | aws:sourceaccount",
        "\"StringNotEquals\": {\"aws:SourceAccount\": \"v\"}, \"Null\": {\"aws:SourceAccount\": \"false\"} |",
        "\"StringNotEqualsIfExists\": {\"aws:SourceAccount\": \"1\"} |",
        "\"NotIpAddress\": {\"aws:SourceIp\": \"10.0.0.0/8\"} |",
        "\"ForAnyValue:StringNotEquals\": {\"aws:TagKeys\": \"team\"} |",
      })
  void aConditionThatHoldsWithoutItsKeyIsTold(String conditions, String key) {
    PolicyDocument policy =
        PolicyReader.read(
            "",
            """
            {"Statement": [
              {"Effect": "Allow", "Action": "*", "Resource": "*", "Condition": {%s}},
              {"Effect": "Deny", "Action": "*", "Resource": "*", "Condition": {%s}}]}
            """
                .formatted(conditions, conditions),
            Owner.IDENTITY);
    if (key == null) {
      assertThat(PolicyAdvice.of(policy)).isEmpty();
    } else {
      assertThat(PolicyAdvice.of(policy))
          .containsExactly(
              "Statement 1 also allows requests that do not have "
                  + key
                  + ": add the condition \"Null\": {\""
                  + key
                  + "\": \"false\"} if they should not pass.");
    }
  }

  @ParameterizedTest
  @CsvSource({"aws:SourceIpp, Check its spelling", "dynamodb:LeadingKeys, does not support"})
  void aKeyThatTernCannotCompareIsNamed(String key, String advice) {
    String policy =
        "{'Statement':{'Effect':'Deny','Action':'*','Resource':'*','Condition':{'StringLike':{'%s':'a'}}}}"
            .formatted(key)
            .replace('\'', '"');
    assertThat(PolicyAdvice.of(PolicyReader.read("", policy, Owner.IDENTITY)))
        .singleElement()
        .asString()
        .contains(advice);
  }

  @Test
  void aServiceThatMayActForAnybodyIsTold() {
    String policy =
        """
        {"Statement": {"Sid": "fan-out", "Effect": "Allow", "Action": "sqs:SendMessage",
          "Principal": {"Service": "sns.amazonaws.com"}%s}}
        """;
    assertThat(PolicyAdvice.of(PolicyReader.read("", policy.formatted(""), Owner.RESOURCE)))
        .containsExactly(
            "Statement 'fan-out' allows sns.amazonaws.com to act for anybody's resources: add a"
                + " condition on aws:SourceArn or aws:SourceAccount.");
    String condition = ", \"Condition\": {\"ArnLike\": {\"aws:SourceArn\": \"arn:aws:sns:*:*:t\"}}";
    assertThat(PolicyAdvice.of(PolicyReader.read("", policy.formatted(condition), Owner.RESOURCE)))
        .isEmpty();
  }
}
