package io.tern.topics.policy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is no document is told to callers, not to operators. */
class JsonAttributesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {"", "[]", "{", "{} {}", "{\"a\":6099e9999999999999999}", "{\"a\":1e-9999999999}"})
  void noObject(String text) {
    assertThat(JsonAttributes.object(text)).isEmpty();
  }
}
