package io.tern.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Handovers are spread over the first seconds of the notice period. */
class StopTimesTest {
  @ParameterizedTest
  @CsvSource({
    "5000, 0, 3, 0",
    "5000, 2, 3, 2000",
    "5000, 7, 8, 3500",
    "60000, 39, 40, 3900",
    "1000, 3, 4, 750",
    "0, 6, 7, 0"
  })
  void aHandoverIsDueWithinTheNoticePeriod(long noticeMillis, int done, int all, long dueMillis) {
    assertThat(new StopTimes(noticeMillis, 90_000).nextHandoverMillis(done, all))
        .isEqualTo(dueMillis);
  }
}
