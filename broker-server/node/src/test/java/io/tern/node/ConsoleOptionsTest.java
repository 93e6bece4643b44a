package io.tern.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.node.config.ConsoleConfig;
import io.tern.node.config.ConsoleMode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The values that {@code --console} accepts. */
class ConsoleOptionsTest {
  @ParameterizedTest
  @CsvSource({
    "off, OFF",
    "metrics, METRICS",
    "read-only, READ_ONLY",
    "read-write, READ_WRITE",
  })
  void eachValueSelectsItsMode(String value, ConsoleMode mode) {
    assertThat(config(value).whileOpen()).isEqualTo(mode);
    assertThat(config(value).whileClosed()).isEqualTo(mode);
  }

  @Test
  void anUnknownValueIsRejected() {
    assertThatThrownBy(() -> config("readonly"))
        .hasMessage("--console is 'readonly'; use off, metrics, read-only or read-write");
  }

  private static ConsoleConfig config(String value) {
    return CommandLine.populateCommand(new ConsoleOptions(), "--console", value).config(true);
  }
}
