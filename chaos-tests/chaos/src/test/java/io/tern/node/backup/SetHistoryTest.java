package io.tern.node.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * After any sequence of backups, log objects, pruning, restores, other clusters and failing reads,
 * each time that a set claims restores to its writer's state. {@code -Dtern.set.seeds=N} runs more.
 */
@Tag("once")
class SetHistoryTest {
  private static final int STEPS = 40;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("tern.set.seeds", 2));
  }

  static LongStream moreSeeds() {
    return LongStream.range(1_000, 1_060);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyClaimedTimeRestoresTheRightCluster(long seed, @TempDir Path folder) throws IOException {
    // The first values of Random are alike for small seeds.
    try (SetHistory history =
        new SetHistory(folder, new Random(new SplittableRandom(seed).nextLong()))) {
      for (int step = 0; step < STEPS; step++) {
        history.step();
      }
      history.restoreEverything();
    }
  }

  @Tag("recovery")
  @ParameterizedTest
  @MethodSource("moreSeeds")
  void inManyMoreHistories(long seed, @TempDir Path folder) throws IOException {
    everyClaimedTimeRestoresTheRightCluster(seed, folder);
  }
}
