package io.tern.node.webhooks;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tern.protocols.JsonObject;
import java.io.IOException;

/**
 * Shortens SeaweedFS's events, which list up to 10,000 chunks for an object. Only the newest
 * chunk's time is needed.
 */
final class SeaweedChunks {
  static final String LIST = "chunks";
  static final String TIME = "modified_ts_ns";

  private static final JsonFactory JSON =
      JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build();

  private SeaweedChunks() {}

  /**
   * The body with one chunk in each list. It builds no tree, and leaves malformed JSON as it is.
   */
  static String folded(String body) {
    StringBuilder kept = new StringBuilder();
    int from = 0;
    try (JsonParser parser = JSON.createParser(body)) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token == JsonToken.START_ARRAY && LIST.equals(parser.currentName())) {
          kept.append(body, from, (int) parser.currentLocation().getCharOffset());
          kept.append(new JsonObject().with(TIME, newestNanos(parser)).toJson()).append(']');
          from = (int) parser.currentLocation().getCharOffset();
        }
      }
    } catch (IOException malformed) {
      return body;
    }
    return from == 0 ? body : kept.append(body, from, body.length()).toString();
  }

  /** Reads to the end of the list. The parser throws if the text ends before it. */
  private static long newestNanos(JsonParser parser) throws IOException {
    long newest = 0;
    for (int depth = 1; depth > 0; ) {
      JsonToken token = parser.nextToken();
      depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
      if (depth == 2 && token == JsonToken.VALUE_NUMBER_INT && TIME.equals(parser.currentName())) {
        newest = Math.max(newest, parser.getLongValue());
      }
    }
    return newest;
  }
}
