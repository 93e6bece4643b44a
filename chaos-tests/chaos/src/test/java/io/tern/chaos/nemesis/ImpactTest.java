package io.tern.chaos.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which nodes must serve during a mixture of faults. */
class ImpactTest {
  private static final Map<String, String> NODES = Map.of("n1", "a", "n2", "b", "n3", "c");

  @Test
  void twoHealthyNodesMustServe() {
    assertThat(Impact.mustServe(NODES, List.of(down("n1"), down("n1"), Impact.NONE)))
        .containsExactlyInAnyOrder("n2", "n3");
  }

  @Test
  void aMinorityNeedNot() {
    assertThat(Impact.mustServe(NODES, List.of(down("n1"), down("n2")))).isEmpty();
  }

  @Test
  void twoNodesMayBeLostOnlyInOneZone() {
    Map<String, String> four = Map.of("n1", "a", "n2", "b", "n3", "c", "n4", "a");

    assertThat(Impact.mustServe(four, List.of(down("n1"), down("n4"))))
        .containsExactlyInAnyOrder("n2", "n3");
    assertThat(Impact.mustServe(four, List.of(down("n2"), down("n4")))).isEmpty();
  }

  private static Impact down(String node) {
    return new Impact(List.of(node));
  }
}
