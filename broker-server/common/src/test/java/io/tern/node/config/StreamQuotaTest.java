package io.tern.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The forms of {@code --stream-quota}. */
class StreamQuotaTest {

  @ParameterizedTest
  @CsvSource({"50%, 500", "100%, 1000", "0, 0", "77, 77", "3Ki, 3072", "2GiB, 2147483648"})
  void isAPercentageOrASize(String text, long bytes) {
    assertThat(StreamQuota.parse(text).bytesOf(1_000)).isEqualTo(bytes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "101%", "-1", "0.5", "10G", "half", "9999999999Ti"})
  void anythingElseIsRefusedByName(String text) {
    assertThatThrownBy(() -> StreamQuota.parse(text)).hasMessageContaining("--stream-quota is");
  }
}
