package io.tern.protocols;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.tern.protocols.ShapePlan.Member;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Reads the values of a JSON document for Kinesis, whose requests are nearly all base64. A general
 * parser decodes that one character at a time; this one hands it to the JDK's vectorized decoder.
 */
public final class JsonScanner extends DocumentReader {
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long AFTER_QUOTES = 0x2323_2323_2323_2323L;
  private static final long HIGH_BITS = 0x8080_8080_8080_8080L;
  private static final int SHORT_RUN_BYTES = 32;
  private static final Pattern NUMBER =
      Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d+)?");
  private static final byte[] NULL = "null".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] TRUE = "true".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] FALSE = "false".getBytes(StandardCharsets.US_ASCII);

  /** Some clients escape "/" or "+". After the first such blob the fast way is not tried again. */
  private boolean escapesBase64;

  public JsonScanner(byte[] bytes) {
    super(bytes);
  }

  @Override
  Kind peek() {
    return switch (token()) {
      case '"' -> Kind.TEXT;
      case '{' -> Kind.MAP;
      case '[' -> Kind.LIST;
      case 't', 'f' -> Kind.BOOLEAN;
      case 'n' -> Kind.NULL;
      case '-', '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' -> Kind.NUMBER;
      default -> throw malformed();
    };
  }

  /** Returns the character that closes the container. */
  @Override
  int open() {
    return bytes[at++] == '{' ? '}' : ']';
  }

  @Override
  boolean hasNext(int opened, int index) {
    if (token() == opened) {
      at++;
      return false;
    }
    if (index > 0) {
      pass(',');
      var _ = token();
    }
    return true;
  }

  @Override
  byte[] usualKey(Member member) {
    return member.jsonKey();
  }

  @Override
  String key() {
    String key = text();
    pass(':');
    return key;
  }

  @Override
  void nothing() {
    if (!skip(NULL)) {
      throw malformed();
    }
  }

  @Override
  boolean bool() {
    boolean isTrue = skip(TRUE);
    if (!isTrue && !skip(FALSE)) {
      throw malformed();
    }
    return isTrue;
  }

  @Override
  BigDecimal number() {
    int start = at;
    while (at < bytes.length && "0123456789+-.eE".indexOf(bytes[at]) >= 0) {
      if (++at - start > JsonReader.NUMBER_CHARACTERS) {
        throw refused("The request body has a number that is too long.");
      }
    }
    String text = new String(bytes, start, at - start, StandardCharsets.US_ASCII);
    if (!NUMBER.matcher(text).matches()) {
      throw malformed();
    }
    return decimal(text);
  }

  /** An exponent goes through a double, which bounds the work that the number can cause. */
  static BigDecimal decimal(String number) {
    boolean hasExponent = number.contains("e") || number.contains("E");
    return hasExponent ? finite(Double.parseDouble(number)) : new BigDecimal(number);
  }

  @Override
  BigDecimal millis() {
    return number().movePointRight(3);
  }

  @Override
  String text() {
    pass('"');
    String plain = plainText();
    if (bytes[at++] == '"') {
      return plain;
    }
    StringBuilder text = new StringBuilder(plain.length() + bytesToClosingQuote()).append(plain);
    do {
      text.append(escaped());
      // A text with JSON in it has many short runs of ASCII, which need no strings of their own.
      int end = Math.min(bytes.length, at + SHORT_RUN_BYTES);
      while (at < end && bytes[at] >= ' ' && bytes[at] != '"' && bytes[at] != '\\') {
        text.append((char) bytes[at++]);
      }
      text.append(plainText());
    } while (bytes[at++] != '"');
    return text.toString();
  }

  /** Counts from just after a backslash. */
  private int bytesToClosingQuote() {
    int end = at + 1;
    while (end < bytes.length && bytes[end] != '"') {
      end += bytes[end] == '\\' ? 2 : 1;
    }
    return end - at;
  }

  /** Reads up to the next quote or backslash. */
  private String plainText() {
    int start = at;
    for (int i = start; i < bytes.length; i++) {
      int b = bytes[i] & 0xff;
      if (b == '"' || b == '\\') {
        at = i;
        return i == start ? "" : utf8(bytes, start, i - start);
      }
      if (b < ' ') {
        break;
      }
    }
    throw malformed();
  }

  private char escaped() {
    int known = "\"\\/bfnrt".indexOf(current());
    if (known >= 0) {
      at++;
      return "\"\\/\b\f\n\r\t".charAt(known);
    }
    if (current() != 'u') {
      throw malformed();
    }
    int code = 0;
    for (int i = 0; i < 4; i++) {
      at++;
      if (!HexFormat.isHexDigit(current())) {
        throw malformed();
      }
      code = code * 16 + HexFormat.fromHexDigit(current());
    }
    at++;
    return (char) code;
  }

  @Override
  @SuppressWarnings("ByteBufferBackingArray") // The decoder wraps a new array from its start.
  public ByteString blob() {
    int start = at + 1;
    int end = escapesBase64 ? bytes.length : nextQuote(start);
    if (end < bytes.length && (end - start) % 4 == 0) {
      try {
        ByteBuffer decoded = Base64.getDecoder().decode(ByteBuffer.wrap(bytes, start, end - start));
        at = end + 1;
        return UnsafeByteOperations.unsafeWrap(decoded.array(), 0, decoded.limit());
      } catch (IllegalArgumentException escapedOrWrong) {
        // The slow way tells which.
      }
    }
    escapesBase64 = true;
    return fromBase64(text());
  }

  /** Every character of base64 comes after the quote in ASCII, which is tested 32 at a time. */
  private int nextQuote(int from) {
    int i = from;
    while (i <= bytes.length - 32
        && ((below(i) | below(i + 8) | below(i + 16) | below(i + 24)) & HIGH_BITS) == 0) {
      i += 32;
    }
    while (i < bytes.length && bytes[i] != '"') {
      i++;
    }
    return i;
  }

  private long below(int index) {
    return (long) LONGS.get(bytes, index) - AFTER_QUOTES;
  }

  @Override
  boolean isAtEnd() {
    while (at < bytes.length && isSpace(bytes[at])) {
      at++;
    }
    return at == bytes.length;
  }

  private static boolean isSpace(byte b) {
    return b <= ' ' && (b == ' ' || b == '\n' || b == '\r' || b == '\t');
  }

  /** Moves past white space and returns the byte there. */
  private int token() {
    if (isAtEnd()) {
      throw malformed();
    }
    return bytes[at];
  }

  private int current() {
    if (at >= bytes.length) {
      throw malformed();
    }
    return bytes[at] & 0xff;
  }

  private void pass(char expected) {
    if (token() != expected) {
      throw malformed();
    }
    at++;
  }

  @Override
  TernException malformed() {
    return refused("The request body is not valid JSON, at byte " + at + ".");
  }
}
