package io.tern.node.events;

import io.tern.node.api.Replies;
import io.tern.node.targets.RawJson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The template of an input transformer. It is parsed once, so an event's text is never read as a
 * placeholder, and strings keep their escapes, so that text cannot change the structure.
 */
public final class InputTemplate {
  private static final Pattern TOKEN = Pattern.compile("\\\\.|\"|<([\\w.-]+)>");

  private record Placeholder(int start, int end, String name, boolean isInString) {}

  private final String text;
  private final List<Placeholder> placeholders = new ArrayList<>();

  public InputTemplate(String text) {
    this.text = text;
    boolean isInString = false;
    for (Matcher token = TOKEN.matcher(text); token.find(); ) {
      isInString ^= token.group().equals("\"");
      if (token.group(1) != null) {
        placeholders.add(new Placeholder(token.start(), token.end(), token.group(1), isInString));
      }
    }
  }

  Stream<String> names() {
    return placeholders.stream().map(Placeholder::name);
  }

  /** Whether it is JSON, or several lines of it, once its placeholders are replaced. */
  public boolean isValid() {
    return RawJson.count(render(_ -> Optional.of("\"x\""))) > 0;
  }

  /**
   * Replaces the placeholders, or throws a validation error if the result would be unusable.
   *
   * @param values the JSON for a name
   */
  public String render(Function<String, Optional<String>> values) {
    Map<String, String> known = new HashMap<>();
    StringBuilder out = new StringBuilder();
    int end = 0;
    for (Placeholder each : placeholders) {
      String json = known.computeIfAbsent(each.name(), name -> values.apply(name).orElse("\"\""));
      out.append(text, end, each.start())
          .append(each.isInString() ? inString(each.name(), json) : json);
      end = each.end();
      if (out.length() > EventsLimits.PAYLOAD_BYTES) {
        throw Replies.invalid("The transformed event is too large.");
      }
    }
    return out.append(text, end, text.length()).toString();
  }

  private String inString(String name, String json) {
    if (!text.stripLeading().startsWith("\"") && json.indexOf('"') > 0) {
      throw Replies.invalid(
          "The transformed event is not valid JSON: <"
              + name
              + "> is an object or array inside a string.");
    }
    return RawJson.withoutQuotes(json);
  }
}
