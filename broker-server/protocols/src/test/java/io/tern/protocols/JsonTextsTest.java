package io.tern.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import io.tern.property.Input;
import io.tern.property.Property;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Random;

/**
 * Tern's own reader and writer agree with Jackson, wherever in a word of eight bytes an escape is.
 */
class JsonTextsTest {
  private static final List<String> PIECES =
      List.of(
          "a",
          "plain text",
          " ",
          "!",
          "#",
          "]",
          "\"",
          "\\",
          "/",
          "\n",
          "\0",
          "\u001f",
          "\u007f",
          "¢",
          "é",
          "\u07ff",
          "\u0800",
          "€",
          "\ufffd",
          "😀");

  @Property
  void writing(Input in) throws IOException {
    String text = text(new Random(in.seed()));
    JsonWriter out = new JsonWriter(0);
    out.text(text);

    try (JsonParser parser = new JsonFactory().createParser(out.toByteArray())) {
      assertThat(parser.nextTextValue()).isEqualTo(text);
      assertThat(parser.nextToken()).isNull();
    }
  }

  @Property
  void reading(Input in) throws IOException {
    Random random = new Random(in.seed());
    List<String> texts = List.of(text(random), text(random), text(random));
    JsonFactory json =
        JsonFactory.builder()
            .configure(JsonWriteFeature.ESCAPE_NON_ASCII, random.nextBoolean())
            .configure(JsonWriteFeature.ESCAPE_FORWARD_SLASHES, random.nextBoolean())
            .build();
    ByteArrayOutputStream document = new ByteArrayOutputStream();
    try (JsonGenerator out = json.createGenerator(document)) {
      for (String text : texts) {
        out.writeString(text);
      }
    }

    JsonScanner scanner = new JsonScanner(document.toByteArray());
    assertThat(List.of(scanner.text(), scanner.text(), scanner.text())).isEqualTo(texts);
    assertThat(scanner.isAtEnd()).isTrue();
  }

  private static String text(Random random) {
    StringBuilder text = new StringBuilder();
    random.ints(random.nextInt(40), 0, PIECES.size()).mapToObj(PIECES::get).forEach(text::append);
    return text.toString();
  }
}
