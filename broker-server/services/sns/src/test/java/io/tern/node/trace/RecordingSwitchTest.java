package io.tern.node.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** When a recording runs. */
class RecordingSwitchTest {
  @Test
  void itToleratesSkewButNotAClockThatWasADayAhead() {
    long start = 86_400_000;
    RecordingSwitch recording = new RecordingSwitch("", 1, start, start + 5_000);

    assertThat(List.of(start - 60_000, start, start + 4_999)).allMatch(recording::includes);
    assertThat(List.of(0L, start + 5_000)).noneMatch(recording::includes);
  }
}
