package io.tern.topics.envelope;

import java.util.HexFormat;

/** Writes strings into JSON as SNS does: only what must be escaped is; used by the documents. */
final class JsonText {
  private static final HexFormat HEX = HexFormat.of();
  private static final int BLOCK = 4_096;
  private static final int LONGEST_ESCAPE = 6;

  private JsonText() {}

  static StringBuilder quote(StringBuilder to, String text) {
    to.append('"');
    // A builder takes a block much faster than single characters.
    char[] block = new char[Math.min(text.length(), BLOCK) + LONGEST_ESCAPE];
    int size = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      // SQS forbids the last two characters, and XML cannot carry them.
      if (c < ' ' || c > 0xFFFD) {
        String escape = escape(c);
        escape.getChars(0, escape.length(), block, size);
        size += escape.length();
      } else {
        if (c == '"' || c == '\\') {
          block[size++] = '\\';
        }
        block[size++] = c;
      }
      if (size > block.length - LONGEST_ESCAPE) {
        to.append(block, 0, size);
        size = 0;
      }
    }
    return to.append(block, 0, size).append('"');
  }

  static String quoted(String text) {
    return quote(new StringBuilder(text.length() + 2), text).toString();
  }

  private static String escape(char c) {
    return switch (c) {
      case '\n' -> "\\n";
      case '\r' -> "\\r";
      case '\t' -> "\\t";
      case '\b' -> "\\b";
      case '\f' -> "\\f";
      default -> "\\u" + HEX.toHexDigits(c);
    };
  }
}
