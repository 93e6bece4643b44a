package io.tern.protocols.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.proto.apis.ApisProto;
import java.io.File;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Policies know the actions of every API. */
class ActionsTest {
  @Test
  void noFileOfTheApiIsLeftOut() {
    assertThat(ApisProto.getDescriptor().getDependencies())
        .extracting(file -> file.getName().substring("api/".length()))
        .as("the imports of apis.proto")
        .containsExactlyInAnyOrder(new File("../../proto/src/main/proto/api").list());
  }

  @ParameterizedTest
  @ValueSource(strings = {"TernSend", "TernReceive", "TernReadOnly", "TernMetrics"})
  void aBuiltInPolicyNamesOnlyActionsThatExist(String policy) {
    assertThat(Actions.ofBuiltIn(policy)).isNotEmpty().allMatch(Actions::anyMatches);
  }
}
