package io.tern.node.raft;

import static io.tern.node.raft.workarounds.LogPreallocation.LEAST_BYTES;
import static io.tern.node.raft.workarounds.LogPreallocation.USUAL_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.raft.checkpoints.CheckpointThreshold;
import io.tern.node.raft.workarounds.LogPreallocation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How appends to segments change a log's checkpoints and preallocation. */
class SegmentLogTest {

  /** All sizes are in MiB. */
  @ParameterizedTest
  @CsvSource({
    "0, 1000000, 64",
    "80, 1000000, 134",
    "512, 1000000, 512",
    "9000, 1000000, 512",
    "512, 20480, 144",
    "512, 0, 64"
  })
  void segmentBytesCountAnEighthWithinBounds(long segments, long disk, long threshold) {
    assertThat(CheckpointThreshold.logBytes(64L << 20, segments << 20, disk << 20))
        .isEqualTo(threshold << 20);
  }

  @Test
  void onlyALogOfMostlyLargeAppendsIsNotPreallocated() {
    LogPreallocation preallocation = new LogPreallocation();

    assertThat(preallocation.choose(1_000, 0)).isEqualTo(USUAL_BYTES);
    assertThat(preallocation.choose(1_010, 5_000_000)).isEqualTo(LEAST_BYTES);
    assertThat(preallocation.choose(1_010, 5_000_000)).isEqualTo(LEAST_BYTES);
    // The same appends beside many entries of queues.
    assertThat(preallocation.choose(2_020, 10_000_000)).isEqualTo(USUAL_BYTES);
    // The store was opened again.
    assertThat(preallocation.choose(3_000, 0)).isEqualTo(USUAL_BYTES);
  }
}
