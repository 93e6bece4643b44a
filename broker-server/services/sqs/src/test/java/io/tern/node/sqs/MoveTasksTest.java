package io.tern.node.sqs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** How the parts of a queue share the rate of a move task. */
class MoveTasksTest {

  @Test
  void theSharesFollowTheMessagesAndAddUpToTheRate() {
    assertThat(MoveTasks.shares(500, 5, 1_000_000)).containsExactly(1, 499);
    assertThat(MoveTasks.shares(500, 1_000_000, 5)).containsExactly(498, 2);
    assertThat(MoveTasks.shares(30, 100, 100, 100)).containsExactly(10, 10, 10);
    assertThat(MoveTasks.shares(3, 0, 0, 900)).containsExactly(1, 1, 1);
    assertThat(MoveTasks.shares(7, 0)).containsExactly(7);
  }

  @Test
  void aTaskWithoutALimitHasNoneInAnyPart() {
    assertThat(MoveTasks.shares(0, 5, 50)).containsExactly(0, 0);
  }
}
