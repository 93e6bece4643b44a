package io.tern.node.events;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tern.node.targets.RawJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A path into an event, such as {@code $.detail.items[0].name}. An asterisk selects all children.
 */
public final class EventPath {
  private static final Pattern STEP =
      Pattern.compile("\\G(?:\\.([^.\\[\\]]+)|\\[(\\d{1,9}|\\*)]|\\['([^']+)'])");
  private static final String ALL = "*";

  private final List<String> steps;

  private EventPath(List<String> steps) {
    this.steps = steps;
  }

  /** Empty if the text is no path. */
  public static Optional<EventPath> parse(String text) {
    if (!text.startsWith("$")) {
      return Optional.empty();
    }
    List<String> steps = new ArrayList<>();
    int end = 1;
    for (Matcher step = STEP.matcher(text.substring(1)); step.find(); ) {
      steps.add(
          Stream.of(step.group(1), step.group(2), step.group(3))
              .filter(Objects::nonNull)
              .findFirst()
              .orElseThrow());
      end = step.end() + 1;
    }
    return end == text.length() ? Optional.of(new EventPath(steps)) : Optional.empty();
  }

  int length() {
    return steps.size();
  }

  /** The JSON of one member of an event; empty if it has none. */
  static String member(String event, String name) {
    return new EventPath(List.of(name)).select(event).orElse("");
  }

  /** The JSON at this path in valid JSON. Of two equal keys the last wins, as in patterns. */
  public Optional<String> select(String json) {
    StringBuilder found = new StringBuilder();
    try (JsonParser parser = RawJson.FACTORY.createParser(json.toCharArray())) {
      parser.nextToken();
      collect(parser, 0, json, found);
    } catch (IOException malformed) {
      return Optional.empty();
    }
    return steps.contains(ALL)
        ? Optional.of("[" + found + "]")
        : Optional.of(found.toString()).filter(value -> !value.isEmpty());
  }

  private void collect(JsonParser parser, int depth, String json, StringBuilder found)
      throws IOException {
    if (depth == steps.size()) {
      int start = (int) parser.currentTokenLocation().getCharOffset();
      parser.skipChildren().finishToken();
      if (!steps.contains(ALL)) {
        found.setLength(0);
      }
      found
          .append(found.isEmpty() ? "" : ",")
          .append(json, start, (int) parser.currentLocation().getCharOffset());
    } else if (parser.currentToken().isStructStart()) {
      for (int index = 0; !parser.nextToken().isStructEnd(); index++) {
        String name = Integer.toString(index);
        if (parser.hasToken(JsonToken.FIELD_NAME)) {
          name = parser.currentName();
          parser.nextToken();
        }
        if (steps.get(depth).equals(ALL) || steps.get(depth).equals(name)) {
          collect(parser, depth + 1, json, found);
        } else {
          parser.skipChildren();
        }
      }
    }
  }
}
