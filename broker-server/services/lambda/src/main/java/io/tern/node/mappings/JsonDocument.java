package io.tern.node.mappings;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import io.tern.state.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Writes the JSON objects that mappings send, and opens those that they read. */
final class JsonDocument {
  /** Names are not pooled, because they come from users. */
  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .enable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
          .streamReadConstraints(
              StreamReadConstraints.builder().maxNestingDepth(MappingLimits.FILTERED_DEPTH).build())
          .build();

  /** Writes the members of an object. */
  @FunctionalInterface
  interface Members {
    void write(JsonGenerator json) throws IOException;
  }

  private JsonDocument() {}

  static Bytes object(Members members) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (JsonGenerator json = FACTORY.createGenerator(out)) {
      json.writeStartObject();
      members.write(json);
      json.writeEndObject();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return Bytes.of(out.toByteArray());
  }

  static JsonParser parser(Bytes document) throws IOException {
    return FACTORY.createParser(document.array());
  }

  /** What a body or a record's data is, for filters. */
  enum Format {
    OBJECT,
    OTHER_JSON,
    TEXT,
    /** It may be an object, but exceeds the parser's limits. */
    UNREADABLE
  }

  static Format format(String text) {
    JsonToken first = null;
    try (JsonParser parser = FACTORY.createParser(text)) {
      first = parser.nextToken();
      if (first == null || parser.skipChildren().nextToken() != null) {
        return Format.TEXT;
      }
      return first == JsonToken.START_OBJECT ? Format.OBJECT : Format.OTHER_JSON;
    } catch (StreamConstraintsException tooLarge) {
      return first == JsonToken.START_OBJECT ? Format.UNREADABLE : Format.OTHER_JSON;
    } catch (IOException notJson) {
      return Format.TEXT;
    }
  }
}
