package io.tern.node.events;

import io.tern.node.targets.RawJson;
import io.tern.protocols.TernException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Words the mistake in an event pattern as AWS does, with its position in the caller's text. */
final class PatternError {
  private static final Pattern POSITION = Pattern.compile("line: \\d+, column: (\\d+)(?=]$)");
  private static final String NOT_JSON = "failed to parse JSON. ";
  private static final int QUOTED_CHARACTERS = 500;

  private PatternError() {}

  /**
   * @param problem as it is worded for a filter policy; positions in valid JSON are those in its
   *     compact form
   */
  static TernException of(String pattern, String problem) {
    String reason = problem.replace(NOT_JSON, "").lines().findFirst().orElse("");
    if (reason.startsWith("prefix match")
        && RawJson.compact(pattern).contains("\"anything-but\":{\"prefix\":{")) {
      reason = "Value of anything-but must be an array or single string/number value.";
    }
    Matcher position = POSITION.matcher(problem);
    if (position.find()) {
      reason +=
          "\n at [Source: (String)"
              + quoted(pattern)
              + "; "
              + (problem.startsWith(NOT_JSON)
                  ? position.group()
                  : original(pattern, Integer.parseInt(position.group(1))))
              + "]";
    }
    return EventsError.PATTERN.with("Event pattern is not valid. Reason: " + reason);
  }

  private static String quoted(String pattern) {
    int excess = pattern.length() - QUOTED_CHARACTERS;
    return excess <= 0
        ? '"' + pattern + '"'
        : "\"%s\"[truncated %d chars]".formatted(pattern.substring(0, QUOTED_CHARACTERS), excess);
  }

  private static String original(String pattern, int compactColumn) {
    int end = 0;
    boolean isInString = false;
    boolean isEscaped = false;
    for (int column = 1; column < compactColumn && end < pattern.length(); end++) {
      char next = pattern.charAt(end);
      isInString ^= next == '"' && !isEscaped;
      isEscaped = next == '\\' && !isEscaped;
      column += isInString || !Character.isWhitespace(next) ? 1 : 0;
    }
    String before = pattern.substring(0, end);
    return "line: %d, column: %d"
        .formatted(Math.max(1, before.lines().count()), end - before.lastIndexOf('\n'));
  }
}
