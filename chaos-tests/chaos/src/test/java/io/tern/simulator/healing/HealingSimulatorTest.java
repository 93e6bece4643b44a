package io.tern.simulator.healing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.simulator.healing.Healing.Shortcut;
import io.tern.simulator.healing.HealingSimulation.Tally;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tries to break the argument of docs/design/replication.md; {@code make suite NAME=simulate} tries
 * longer.
 */
@Tag("once")
class HealingSimulatorTest {
  /** A history here costs less than a hundredth of one of the whole cluster. */
  private static final long SEEDS = 100 * Long.getLong("simulator.seeds", 120);

  private static final long SEEDS_FOR_A_SHORTCUT = 100_000;

  @Test
  void promisesHold() {
    Tally all = run(1, SEEDS, Shortcut.NONE);
    System.out.println(SEEDS + " histories of healing, no failure: " + all);
    assertThat(all.healings()).isGreaterThan(SEEDS);
    assertThat(all.changes()).isGreaterThan(SEEDS);
    assertThat(all.elections()).isGreaterThan(SEEDS);
  }

  /** The search begins at the first seed that shows it, and goes on if the model has changed. */
  @ParameterizedTest
  @CsvSource({
    "NO_ENTRY_AFTER_THE_QUESTION, 8",
    "KEPT_VOTE_KEEPS_ITS_TERM, 6818",
    "LOST_VOTE_IS_NOT_REPLACED, 5385",
    "MEMBERS_OLDER_THAN_THE_CHECKPOINT, 10530"
  })
  void eachStepIsNeeded(Shortcut shortcut, long first) {
    assertThatThrownBy(() -> run(first, SEEDS_FOR_A_SHORTCUT, shortcut))
        .hasMessageStartingWith("Seed ");
  }

  private static Tally run(long first, long seeds, Shortcut shortcut) {
    return LongStream.range(first, first + seeds)
        .mapToObj(seed -> new HealingSimulation(seed, shortcut).run())
        .reduce(new Tally(0, 0, 0), Tally::and);
  }
}
