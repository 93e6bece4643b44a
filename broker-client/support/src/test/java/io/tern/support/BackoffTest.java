package io.tern.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pauses between retries. */
class BackoffTest {
  @ParameterizedTest
  @CsvSource({"1, 1000", "2, 2000", "5, 16000", "6, 30000", "65, 30000", "2147483647, 30000"})
  void pausesDoubleUpToTheLongestAndAreSpreadOut(int failures, long most) {
    Backoff backoff = new Backoff(1_000, 30_000);
    assertThat(LongStream.range(0, 100).map(seed -> backoff.millis(failures, seed)).distinct())
        .hasSizeGreaterThan(50)
        .allMatch(millis -> millis <= most && millis >= most * 85 / 100);
  }
}
