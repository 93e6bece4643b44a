package io.tern.protocols;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tern.proto.content.ContentAttribute;
import io.tern.proto.content.MessageContent;
import io.tern.state.limits.BrowseLimits;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One condition of a {@link MessageSearch}: text in any case, which may also be read as {@code path
 * = value}.
 */
final class TextCondition {
  private static final JsonFactory JSON =
      JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build();
  private static final Pattern COMPARISON =
      Pattern.compile("(?:\\$\\.?|\\.)?([^\\s=]+)\\s*==?\\s*(.+)");
  private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
  private static final Pattern STEP = Pattern.compile("[^.\\[\\]]+|\\[\\d+]");
  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?([eE][-+]?\\d{1,6})?");

  /** Where the envelope of a notification has what was published. */
  private static final String PUBLISHED = "Message";

  private final String text;
  private final String name;
  private final List<String> path;
  private final String value;
  private final boolean quoted;
  private final boolean isId;
  private final @Nullable BigDecimal number;

  /** A comparison is found in text only as whole words: customer=17 is not in customer=170. */
  private final @Nullable Pattern wholeWords;

  /**
   * @param isLiteral whether it is only text, whatever it looks like
   */
  TextCondition(String asked, boolean isLiteral) {
    text = asked.toLowerCase(Locale.ROOT);
    isId = isId(text);
    Matcher comparison = COMPARISON.matcher(asked.strip());
    boolean compares = !isLiteral && comparison.matches();
    name = compares ? comparison.group(1) : "";
    path = STEP.matcher(name).results().map(step -> step.group()).toList();
    String written = compares ? comparison.group(2) : "";
    quoted = written.matches("\".*\"|'.*'");
    value = quoted ? written.substring(1, written.length() - 1) : written;
    number = NUMBER.matcher(written).matches() ? new BigDecimal(written) : null;
    wholeWords =
        compares && !written.equals("=")
            ? Pattern.compile(
                "(?<![\\p{L}\\p{N}_.-])" + Pattern.quote(text) + "(?![.:@-]?[\\p{L}\\p{N}_])")
            : null;
  }

  static boolean isId(String text) {
    return ID.matcher(text).matches();
  }

  /** The text in lower case, if it has the form of a message ID. */
  Optional<String> id() {
    return isId ? Optional.of(text) : Optional.empty();
  }

  /** Whether the message is one that is looked for; its id and its group count only as a whole. */
  boolean finds(MessageContent message, String group) {
    if (text.isEmpty()) {
      return true;
    }
    String body = message.getBodyUtf8().toStringUtf8();
    return isIn(body)
        || text.equals(group.toLowerCase(Locale.ROOT))
        || text.equals(new UUID(message.getIdHigh(), message.getIdLow()).toString())
        || message.getAttributesList().stream().anyMatch(this::isInAttribute)
        || (!path.isEmpty() && isInDocument(body, 0, 0));
  }

  private boolean isIn(String other) {
    String lower = other.toLowerCase(Locale.ROOT);
    return lower.contains(text) && (wholeWords == null || wholeWords.matcher(lower).find());
  }

  private boolean isInAttribute(ContentAttribute attribute) {
    return !attribute.hasBinary()
        && (isIn(attribute.getText())
            || (attribute.getName().equals(name) && attribute.getText().equals(value)));
  }

  private boolean isInDocument(String document, int step, int depth) {
    String json = document.stripLeading();
    if (!json.startsWith("{") && !json.startsWith("[")) {
      return false;
    }
    try (JsonParser parser = JSON.createParser(json)) {
      return isInValue(parser, parser.nextToken(), step, depth);
    } catch (IOException noJson) {
      return false;
    }
  }

  /**
   * Reads to the end of the value unless it finds; {@code step} is how much of the path led here.
   */
  private boolean isInValue(JsonParser parser, JsonToken token, int step, int depth)
      throws IOException {
    boolean arrived = step == path.size();
    if (depth > BrowseLimits.SEARCH_DEPTH || (arrived && token == JsonToken.START_OBJECT)) {
      parser.skipChildren();
      return false;
    }
    if (token.isStructStart()) {
      return token == JsonToken.START_ARRAY
          ? isInArray(parser, step, depth)
          : isInObject(parser, step, depth);
    }
    String found = parser.getText();
    if (token == JsonToken.VALUE_STRING) {
      return arrived ? found.equals(value) : isInDocument(found, step, depth + 1);
    }
    return arrived && !quoted && (found.equals(value) || isSameNumber(found));
  }

  private boolean isSameNumber(String found) {
    return number != null
        && found.length() <= BrowseLimits.SEARCH_CHARACTERS
        && NUMBER.matcher(found).matches()
        && number.compareTo(new BigDecimal(found)) == 0;
  }

  private boolean isInObject(JsonParser parser, int step, int depth) throws IOException {
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      boolean named = parser.currentName().equals(path.get(step));
      boolean published = depth == 0 && parser.currentName().equals(PUBLISHED);
      JsonToken token = parser.nextToken();
      if (!named && !(published && token == JsonToken.VALUE_STRING)) {
        parser.skipChildren();
      } else if (isInValue(parser, token, named ? step + 1 : step, depth + 1)) {
        return true;
      }
    }
    return false;
  }

  /** Any element will do, unless the path names one. */
  private boolean isInArray(JsonParser parser, int step, int depth) throws IOException {
    boolean named = step < path.size() && path.get(step).startsWith("[");
    for (int place = 0; parser.nextToken() != JsonToken.END_ARRAY; place++) {
      if (named && !path.get(step).equals("[" + place + "]")) {
        parser.skipChildren();
      } else if (isInValue(parser, parser.currentToken(), named ? step + 1 : step, depth + 1)) {
        return true;
      }
    }
    return false;
  }
}
