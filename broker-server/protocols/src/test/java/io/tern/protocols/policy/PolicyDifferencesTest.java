package io.tern.protocols.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whoever imports a policy from AWS is told what it will do differently. */
class PolicyDifferencesTest {
  private static final String OWN = "111111111111";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          Deny  | '*' | 'StringNotEquals':{'aws:SourceVpce':'v'}   | denies every request
          Deny  | '*' | 'Null':{'aws:SourceVpc':'true'}            | denies every request
          Deny  | '*' | 'StringEquals':{'aws:SourceVpce':'v'}      | denies nothing
          Deny  | '*' | 'StringNotEquals':{'aws:SourceVpce':'v'},'Null':{'aws:SourceVpce':'false'} | denies nothing
          Allow | '*' | 'StringEquals':{'aws:SourceVpce':'v'}      | allows nothing
          Allow | '*' | 'StringNotEquals':{'aws:SourceVpce':'v'}   | allows every request
          Deny  | '*' | 'Bool':{'aws:SecureTransport':'false'}     | with TLS
          Allow | '*' | 'StringLike':{'aws:PrincipalOrgPaths':'o'} | does not support
          Allow | '*' | 'StringEquals':{'AWS:SourceOwner':'1'}     |
          Allow | {'Service':'s3.amazonaws.com'}  | | with a pull link
          Allow | {'Service':'sns.amazonaws.com'} | |
          Allow | {'AWS':'222222222222'} | | declared in the cluster
          Allow | {'AWS':'111111111111'} | |
          Allow | {'AWS':'arn:aws:iam::111111111111:role/app'} | | no users or roles
          Maybe | '*' | | cannot read
          """)
  void aStatement(
      String effect, String principal, @Nullable String conditions, @Nullable String difference) {
    List<String> found = PolicyDifferences.of(policy(effect, principal, conditions), OWN);
    if (difference == null) {
      assertThat(found).isEmpty();
    } else {
      assertThat(found).singleElement().asString().contains(difference);
    }
  }

  @Test
  void aDenyThatAlwaysMatchesIsAlsoAWarningAboutAStoredPolicy() {
    String policy = policy("Deny", "'*'", "'StringNotEquals':{'aws:SourceVpce':'v'}");
    assertThat(PolicyAdvice.of(PolicyReader.readStored(policy)))
        .containsExactly(
            "Statement 1 denies every request that it otherwise covers, because no request to Tern has 'aws:sourcevpce'.");
  }

  private static String policy(String effect, String principal, @Nullable String conditions) {
    return "{'Statement':{'Effect':'%s','Principal':%s,'Action':'sqs:*','Resource':'*'%s}}"
        .formatted(effect, principal, conditions == null ? "" : ",'Condition':{" + conditions + "}")
        .replace('\'', '"');
  }
}
