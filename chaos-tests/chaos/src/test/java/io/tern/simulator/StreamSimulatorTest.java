package io.tern.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.simulator.StreamSimulation.Result;
import java.io.PrintStream;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A stream on the simulated cluster, for each seed. It takes the settings of {@code make suite
 * NAME=simulate}.
 */
@Tag("once")
class StreamSimulatorTest {
  private static final int SEEDS = Integer.getInteger("simulator.seeds", 25);
  private static final long FIRST = Long.getLong("simulator.first", 1);
  private static final int SEEDS_FOR_A_BUG = 100;

  @Test
  void promisesHold() {
    Long only = Long.getLong("simulator.seed", Long.getLong("simulator.trace"));
    LongStream seeds = only == null ? LongStream.range(FIRST, FIRST + SEEDS) : LongStream.of(only);

    List<Result> all = seeds.parallel().mapToObj(StreamSimulatorTest::runCorrect).toList();

    long acknowledged = all.stream().mapToLong(Result::acknowledged).sum();
    long unknown = all.stream().mapToLong(Result::unknown).sum();
    long shards = all.stream().mapToLong(Result::shards).sum();
    long interrupted = all.stream().mapToLong(Result::interrupted).sum();
    System.out.printf(
        "%d seeds with a stream, no failure: %d records acknowledged, %d with an unknown outcome, %d shards, %d reshardings interrupted%n",
        all.size(), acknowledged, unknown, shards, interrupted);
    if (only == null) {
      assertThat(acknowledged).as("records acknowledged").isGreaterThan(100L * SEEDS);
      assertThat(unknown).as("records with an unknown outcome").isGreaterThan(SEEDS);
      assertThat(shards).as("shards").isGreaterThan(5L * SEEDS);
      assertThat(interrupted).as("reshardings interrupted").isPositive();
    }
  }

  private static Result runCorrect(long seed) {
    PrintStream lines = Objects.equals(Long.getLong("simulator.trace"), seed) ? System.out : null;
    try {
      Result result = new StreamSimulation(seed, StreamBug.NONE, lines).run();
      assertThat(result.complaints()).isEmpty();
      return result;
    } catch (AssertionError | RuntimeException failure) {
      throw new AssertionError(
          "seed=%d failed with a stream; replay it with: make suite NAME=simulate SEED=%d"
              .formatted(seed, seed),
          failure);
    }
  }

  @Test
  void aSeedReplaysExactly() {
    assertThat(runCorrect(1)).isEqualTo(runCorrect(1)).isNotEqualTo(runCorrect(2));
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void plantedBugsAreFound(StreamBug bug) {
    assertThat(
            LongStream.rangeClosed(1, SEEDS_FOR_A_BUG)
                .anyMatch(seed ->
                    new StreamSimulation(seed, bug, null)
                        .run().complaints().stream()
                            .anyMatch(each -> each.matches(complaint(bug)))))
        .as("a complaint like %s", complaint(bug))
        .isTrue();
  }

  private static String complaint(StreamBug bug) {
    return switch (bug) {
      case NONE -> "";
      case REFUSAL_ACKNOWLEDGED -> "stream-loss: .* is lost.*";
      case PARENTS_STAY_OPEN -> "stream-order: .* does not follow .*";
      case COMMAND_RESENT -> "stream-records: .* is stored again .*";
      case BEHIND_AS_DELETED -> "stream-not-found: .*";
      case SPLIT_LEAVES_GAP -> "stream-lineage: .* a gap or an overlap.*";
      case END_READ_FROM_FOLLOWER -> "stream-lineage: .* is after the end .*";
    };
  }
}
