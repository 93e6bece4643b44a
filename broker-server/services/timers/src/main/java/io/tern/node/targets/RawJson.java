package io.tern.node.targets;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tern.protocols.JsonValue;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Checks and edits JSON as text, so that numbers and escapes stay as they were written. */
public final class RawJson {
  /** Leaves room for the envelope within the depth that patterns look into. */
  private static final int DEPTH = 990;

  /** Its parsers keep no table of names, which senders could fill. */
  public static final JsonFactory FACTORY =
      JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build();

  private RawJson() {}

  /** How many JSON values the text has; 0 if it is malformed. */
  public static int count(String text) {
    try (JsonParser parser = FACTORY.createParser(text)) {
      int values = 0;
      while (parser.nextToken() != null) {
        int depth = parser.getParsingContext().getNestingDepth();
        if (depth > DEPTH) {
          return 0;
        }
        values += depth == 0 ? 1 : 0;
      }
      return values;
    } catch (IOException malformed) {
      return 0;
    }
  }

  public static boolean isObject(String text) {
    return text.stripLeading().startsWith("{") && count(text) == 1;
  }

  /**
   * The members of an object that are strings; none for other text. Of equal keys the last wins.
   */
  public static Map<String, String> strings(String text) {
    Map<String, String> members = new HashMap<>();
    try (JsonParser parser = FACTORY.createParser(text)) {
      parser.nextToken();
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        String name = parser.currentName();
        if (parser.nextToken() == JsonToken.VALUE_STRING) {
          members.put(name, parser.getText());
        } else {
          members.remove(name);
          parser.skipChildren();
        }
      }
      return Map.copyOf(members);
    } catch (IOException malformed) {
      return Map.of();
    }
  }

  /** Valid JSON without its white space. */
  public static String compact(String json) {
    return filtered(json, /* keepsQuotes= */ true);
  }

  /** Valid JSON without its white space and quotes, which can stand inside a JSON string. */
  public static String withoutQuotes(String json) {
    return filtered(json, /* keepsQuotes= */ false);
  }

  private static String filtered(String json, boolean keepsQuotes) {
    char[] chars = json.toCharArray();
    int kept = 0;
    boolean isInString = false;
    boolean isEscaped = false;
    for (char next : chars) {
      boolean isQuote = next == '"' && !isEscaped;
      isInString ^= isQuote;
      isEscaped = next == '\\' && !isEscaped;
      if (isQuote ? keepsQuotes : (isInString || next > ' ')) {
        chars[kept++] = next;
      }
    }
    return kept == chars.length ? json : new String(chars, 0, kept);
  }

  public static String quoted(String text) {
    return new JsonValue.Text(text).toJson();
  }

  /** The text of a JSON string; any other value as it is. */
  public static String text(String json) {
    return json.startsWith("\"")
            && JsonValue.parse(json).orElse(null) instanceof JsonValue.Text text
        ? text.text()
        : json;
  }
}
