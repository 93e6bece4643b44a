package io.tern.chaos.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Which nodes must serve during a mixture of faults. */
class ImpactTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  @Test
  void twoHealthyNodesMustServe() {
    assertThat(Impact.mustServe(NODES, List.of(down("n1"), down("n1"), Impact.NONE)))
        .containsExactly("n2", "n3");
  }

  @Test
  void aMinorityNeedNot() {
    assertThat(Impact.mustServe(NODES, List.of(down("n1"), down("n2")))).isEmpty();
  }

  private static Impact down(String node) {
    return new Impact(List.of(node));
  }
}
