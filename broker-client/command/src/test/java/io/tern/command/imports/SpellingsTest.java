package io.tern.command.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same file as many programs save it: encodings, marks, ends of lines, blanks, comments. */
class SpellingsTest {
  private static final String MARK = "\uFEFF";
  private static final Map<String, Charset> ENCODINGS =
      Map.of(
          "",
          StandardCharsets.UTF_8,
          MARK,
          StandardCharsets.UTF_8,
          MARK + "little",
          StandardCharsets.UTF_16LE,
          MARK + "big",
          StandardCharsets.UTF_16BE);

  @TempDir private Path folder = Path.of("");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "format: tern\nqueues:\n  work:\n    tags: {city: K\u00f6ln}\n",
        "queues {\n  work {\n    tags { city = \"K\u00f6ln\" }\n  }\n}\n",
        "{\n  \"format\": \"tern\",\n  \"queues\": {\"work\": {\"tags\": {\"city\": \"K\u00f6ln\"}}}\n}\n"
      })
  void areTheSamePlan(String text) throws IOException {
    List<Plan.Queue> wanted = plan(text.getBytes(StandardCharsets.UTF_8)).queues();
    assertThat(wanted).hasSize(1);
    assertThat(wanted.getFirst().tags()).containsEntry("city", "K\u00f6ln");
    for (Map.Entry<String, Charset> encoding : ENCODINGS.entrySet()) {
      String mark = encoding.getKey().isEmpty() ? "" : MARK;
      for (String spelling : spellings(text)) {
        assertThat(plan((mark + spelling).getBytes(encoding.getValue())).queues())
            .as(encoding + " " + spelling.replace("\r", "<CR>"))
            .isEqualTo(wanted);
      }
    }
  }

  private static List<String> spellings(String text) {
    List<String> spellings = new ArrayList<>();
    for (String form :
        List.of(
            text,
            text.strip(),
            text + "\n\n",
            "# saved by an editor\n\n" + text,
            text.replace("\n", "   \n"))) {
      for (String end : List.of("\n", "\r\n", "\r")) {
        spellings.add(form.replace("\n", end));
      }
    }
    return spellings;
  }

  private Plan plan(byte[] content) throws IOException {
    return ConfigurationFile.read(Files.write(folder.resolve("file"), content), "Local");
  }
}
