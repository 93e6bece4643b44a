package io.tern.node.jq;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Reads the JSON of records and responses into trees of bounded depth and size. */
public final class Json {
  static final int DEPTH = 200;

  /** A tree takes up to 40 bytes of heap for each token. */
  private static final int TOKENS = 500_000;

  private static final JsonMapper MAPPER =
      JsonMapper.builder(
              JsonFactory.builder()
                  .disable(JsonFactory.Feature.CHARSET_DETECTION)
                  .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxNestingDepth(DEPTH)
                          .maxTokenCount(TOKENS)
                          .build())
                  .build())
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .build();

  private Json() {}

  /** Reads exactly one document. */
  public static JsonNode read(byte[] text) throws IOException {
    List<JsonNode> documents = readAll(text);
    if (documents.size() != 1) {
      throw new IOException("expected one JSON document, found " + documents.size());
    }
    return documents.getFirst();
  }

  /** The same, or the missing node if the text is anything else. */
  public static JsonNode readOrMissing(byte[] text) {
    try {
      return read(text);
    } catch (IOException notJson) {
      return MAPPER.missingNode();
    }
  }

  /** Reads documents that follow each other, with or without white space between them. */
  public static List<JsonNode> readAll(byte[] text) throws IOException {
    List<JsonNode> documents = new ArrayList<>();
    try (JsonParser parser = parser(text)) {
      ObjectReader reader = MAPPER.reader(new WrittenNumbers(parser));
      while (parser.nextToken() != null) {
        documents.add(reader.readTree(parser));
      }
    } catch (JsonProcessingException malformed) {
      throw new IOException(malformed.getOriginalMessage(), malformed);
    } catch (NumberFormatException outOfRange) {
      throw new IOException("a number is out of range", outOfRange);
    }
    return documents;
  }

  public static JsonParser parser(byte[] text) throws IOException {
    return MAPPER.createParser(text);
  }

  /** One line of UTF-8. Binary values are written in Base64. */
  public static byte[] write(JsonNode document) {
    try {
      return MAPPER.writeValueAsBytes(document);
    } catch (JsonProcessingException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  public static ObjectNode object() {
    return MAPPER.createObjectNode();
  }

  static ArrayNode array() {
    return MAPPER.createArrayNode();
  }
}
