package io.tern.node.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** When a replica takes extra checkpoints, and when it does not. */
class ReclaimPlanTest {
  private static final long MEBIBYTE = 1024 * 1024;

  private final ReclaimPlan plan = new ReclaimPlan();
  private long excessLogBytes;
  private long appendedBytesPerRound;
  private long appendedBytes;

  /** Sizes in MiB; returns how many checkpoints these rounds take. */
  private int checkpointsIn(int rounds, long files, long written, long held, boolean diskIsLow) {
    int taken = 0;
    for (int round = 0; round < rounds; round++) {
      appendedBytes += appendedBytesPerRound;
      plan.beginRound(files * MEBIBYTE, written * MEBIBYTE, appendedBytes, diskIsLow);
      plan.found(0, held * MEBIBYTE, excessLogBytes);
      if (plan.checkpointIsDue()) {
        plan.checkpointTaken();
        taken++;
      }
    }
    return taken;
  }

  @Test
  void steadyTrafficTakesNoExtraCheckpoint() {
    // Two checkpoints hold 128 MiB of consumed messages, and the files that were rewritten.
    assertThat(checkpointsIn(100, 1_000, 20, 400, false)).isZero();
    assertThat(checkpointsIn(100, 1_000, 3, 200, false)).isZero();
  }

  @Test
  void whatIsLeftWhenTrafficEndsIsFreed() {
    assertThat(checkpointsIn(10, 0, 100, 200, false)).isZero();
    assertThat(checkpointsIn(6, 0, 0, 200, false)).isEqualTo(2);
    assertThat(checkpointsIn(100, 0, 0, 0, false)).isZero();
  }

  @Test
  void aLongLogIsShortenedOnlyWhenItsTrafficEnds() {
    excessLogBytes = 128 * MEBIBYTE;
    assertThat(checkpointsIn(100, 0, 1, 0, false)).isZero();
    appendedBytesPerRound = MEBIBYTE;
    assertThat(checkpointsIn(100, 0, 0, 0, false)).isZero();
    appendedBytesPerRound = 0;
    assertThat(checkpointsIn(4, 0, 0, 0, false)).isEqualTo(2);
  }

  @Test
  void aPurgeBesideAHugeBacklogIsFreed() {
    assertThat(checkpointsIn(2, 1_000_000, 10, 3_000, false)).isEqualTo(2);
    assertThat(plan.compactFromBytes()).isEqualTo(128 * MEBIBYTE);
  }

  @Test
  void aLowDiskShortensTheLogOnce() {
    assertThat(checkpointsIn(100, 1_000, 0, 0, true)).isEqualTo(2);
  }

  @Test
  void deletedSegmentsGetCheckpointsOnlyIfRegularOnesDoNotFreeThem() {
    for (int round = 0; round < 100; round++) {
      plan.foundUnusedSegments(round / 5);
    }
    assertThat(plan.checkpointIsDue()).isFalse();

    for (int round = 0; round < 10; round++) {
      plan.foundUnusedSegments(100);
    }
    assertThat(checkpointsIn(10, 0, 0, 0, false)).isEqualTo(2);
  }

  @Test
  void extraCheckpointsPause() {
    assertThat(checkpointsIn(60, 0, 0, 3_000, true)).isEqualTo(20);
  }
}
