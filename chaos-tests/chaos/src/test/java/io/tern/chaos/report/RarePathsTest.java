package io.tern.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** What the reports count in a node's log. */
class RarePathsTest {
  @Test
  void theCheckpointOfAHealingIsNoInstallation() {
    List<String> log =
        List.of(
            "Partition 1 truncates its log from entry 7",
            "Partition 1 got the checkpoint of entry 90 from n2",
            "Partition 2 is damaged, takes no part, and is healed from the other replicas",
            "Partition 2 got the checkpoint of entry 40 from n3",
            "Partition 2 is healed: it goes on from entry 40, after 200 ms");

    assertThat(RarePaths.text(RarePaths.inLog(log)))
        .isEqualTo("1 installations, 1 truncations, 1 healings, 0 queue moves");
  }
}
