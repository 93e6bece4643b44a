package io.tern.topics.policy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/** The JSON documents that attributes hold: read strictly, written without blanks. */
final class JsonAttributes {
  static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .build();

  private JsonAttributes() {}

  static Optional<ObjectNode> object(String text) {
    try {
      return MAPPER.readTree(text) instanceof ObjectNode object
          ? Optional.of(object)
          : Optional.empty();
    } catch (JsonProcessingException | NumberFormatException notJson) {
      // The second is a number whose exponent no number has.
      return Optional.empty();
    }
  }

  static String compact(JsonNode document) {
    try {
      return MAPPER.writeValueAsString(document);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("A document that was read cannot be written", e);
    }
  }

  /** Whether two texts say the same: equal, or JSON objects with equal members in any order. */
  static boolean same(String one, String other) {
    return one.equals(other)
        || object(one).filter(first -> object(other).filter(first::equals).isPresent()).isPresent();
  }
}
