package io.tern.command.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.support.CommandFailure;
import io.tern.support.rpc.RpcLimits;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A file is one message, as it was saved: only its encoding is none of the text. */
class BodyFileTest {
  private static final String MARK = "\uFEFF";

  @TempDir private Path folder = Path.of("");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "tea",
        " tea ",
        "tea\n",
        "\n\ntea\n\n",
        "\ttea\u00A0",
        "# tea",
        "\"tea\"",
        "'tea'",
        "K\u00F6ln, \u6771\u4EAC, \uD83C\uDF75",
        "{\n  \"a\": \"b\\n\"\n}\n",
        "a;b;c\n1;2;3\n",
        "-- tea\n---\n",
      })
  void everyByteOfTheTextIsKept(String text) throws IOException {
    for (String end : List.of("\n", "\r\n", "\r")) {
      String wanted = text.replace("\n", end);
      assertThat(read(wanted, StandardCharsets.UTF_8)).isEqualTo(wanted);
      assertThat(read(MARK + wanted, StandardCharsets.UTF_8)).isEqualTo(wanted);
    }
  }

  @Test
  void whatIsNoTextIsRefusedByName() {
    assertThatThrownBy(() -> read("K\u00F6ln", StandardCharsets.ISO_8859_1))
        .isInstanceOf(CommandFailure.class)
        .hasMessageContaining("body.txt must be UTF-8");
    assertThatThrownBy(() -> read("tea", StandardCharsets.UTF_16))
        .hasMessageContaining("body.txt must be UTF-8");
    assertThatThrownBy(() -> BodyFile.read(folder)).hasMessageContaining("there is no file");
    assertThatThrownBy(() -> read("x".repeat(RpcLimits.BODY_BYTES + 1), StandardCharsets.UTF_8))
        .hasMessageContaining("larger than a message may be");
  }

  private String read(String text, Charset encoding) throws IOException {
    return BodyFile.read(Files.write(folder.resolve("body.txt"), text.getBytes(encoding)));
  }
}
