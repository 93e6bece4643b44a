package io.tern.node.metricmath;

import io.tern.node.metricstore.MetricLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits an expression into tokens, and limits how deeply its parser nests. */
final class Tokens {
  private final List<String> tokens = new ArrayList<>();
  private int at;
  private int depth;

  /** The pattern matches all tokens of more than one character, except quoted strings. */
  Tokens(String text, Pattern words) {
    Matcher word = words.matcher(text);
    int start = 0;
    while (start < text.length()) {
      char first = text.charAt(start);
      int end =
          first == '"' || first == '\''
              ? endOfString(text, start)
              : word.region(start, text.length()).lookingAt() ? word.end() : start + 1;
      if (!Character.isWhitespace(first)) {
        tokens.add(text.substring(start, end));
      }
      start = end;
    }
  }

  private static int endOfString(String text, int start) {
    for (int i = start + 1; i < text.length(); i += text.charAt(i) == '\\' ? 2 : 1) {
      if (text.charAt(i) == text.charAt(start)) {
        return i + 1;
      }
    }
    throw new BadExpression("A string has no closing quote");
  }

  static boolean isQuoted(String token) {
    return token.startsWith("\"") || token.startsWith("'");
  }

  /**
   * A word as it is, and a string without its quotes. In single quotes only those are escaped,
   * because they enclose searches.
   */
  static String text(String token) {
    if (!isQuoted(token)) {
      return token;
    }
    String inside = token.substring(1, token.length() - 1);
    return token.startsWith("'") ? inside.replace("\\'", "'") : inside.replaceAll("\\\\(.)", "$1");
  }

  /** Empty at the end. */
  String peek() {
    return at < tokens.size() ? tokens.get(at) : "";
  }

  String next() {
    if (peek().isEmpty()) {
      throw unexpected();
    }
    return tokens.get(at++);
  }

  boolean skip(String token) {
    boolean isNext = peek().equals(token);
    at += isNext ? 1 : 0;
    return isNext;
  }

  void expect(String token) {
    if (!skip(token)) {
      throw unexpected();
    }
  }

  /** Items with commas between them, up to the closing token. */
  <T> List<T> list(Supplier<T> item, String closing) {
    List<T> items = new ArrayList<>();
    while (!skip(closing)) {
      if (!items.isEmpty()) {
        expect(",");
      }
      items.add(item.get());
    }
    return items;
  }

  <T> T nested(Supplier<T> parser) {
    if (++depth > MetricLimits.EXPRESSION_DEPTH) {
      throw BadExpression.tooDeep();
    }
    T result = parser.get();
    depth--;
    return result;
  }

  BadExpression unexpected() {
    return new BadExpression(
        "Invalid syntax at " + (peek().isEmpty() ? "the end" : "'" + peek() + "'"));
  }
}
