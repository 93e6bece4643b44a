package io.tern.protocols;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.tern.protocols.ShapePlan.Member;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Reads the values of a JSON document for Kinesis, whose requests are nearly all base64. A general
 * parser decodes that one character at a time; this one hands it to the JDK's vectorized decoder.
 */
public final class JsonScanner extends DocumentReader {
  private static final Pattern NUMBER =
      Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d+)?");
  private static final byte[] NULL = "null".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] TRUE = "true".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] FALSE = "false".getBytes(StandardCharsets.US_ASCII);

  /** Some clients escape "/" or "+". After the first such blob the fast way is not tried again. */
  private boolean escapesBase64;

  /** Holds a text while its escapes are resolved. */
  private byte[] unescaped = {};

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
    int start = at;
    at = ByteScan.nextControlOr(bytes, at, '"', '\\');
    if (current() == '"') {
      return utf8(bytes, start, at++ - start);
    }
    at = start;
    return textWithEscapes();
  }

  private String textWithEscapes() {
    if (unescaped.length == 0) {
      // No later text can be longer.
      unescaped = new byte[bytes.length - at];
    }
    StringBuilder before = new StringBuilder(0);
    int size = 0;
    while (true) {
      size = copyWords(size);
      int plain = ByteScan.nextControlOr(bytes, at, '"', '\\') - at;
      System.arraycopy(bytes, at, unescaped, size, plain);
      at += plain;
      size += plain;
      if (current() != '\\') {
        break;
      }
      at++;
      char next = escaped();
      if (next < 0x80) {
        unescaped[size++] = (byte) next;
      } else if (!Character.isSurrogate(next)) {
        size = encode(next, size);
      } else {
        // UTF-8 cannot hold a lone one, which the checks of messages must see.
        before.append(utf8(unescaped, 0, size)).append(next);
        size = 0;
      }
    }
    if (current() != '"') {
      throw malformed();
    }
    at++;
    String last = utf8(unescaped, 0, size);
    return before.isEmpty() ? last : before.append(last).toString();
  }

  /**
   * Copies whole words while only quotes and backslashes are escaped, as in a text that is JSON
   * itself. Returns the new size.
   */
  private int copyWords(int sizeBefore) {
    int size = sizeBefore;
    while (at < bytes.length - 2 * Long.BYTES) {
      long word = ByteScan.word(bytes, at);
      ByteScan.put(unescaped, size, word);
      int step = Long.BYTES;
      long marks = ByteScan.controls(word) | ByteScan.quotesAndBackslashes(word);
      while (marks != 0) {
        int mark = ByteScan.first(marks);
        byte next = bytes[at + mark + 1];
        if (bytes[at + mark] != '\\' || (next != '"' && next != '\\')) {
          at += mark;
          return size + mark;
        }
        ByteScan.put(unescaped, size-- + mark, ByteScan.word(bytes, at + mark + 1));
        // The escaped character has the next mark, unless it begins the next word.
        marks &= marks - 1;
        marks &= marks - 1;
        step = Math.max(step, mark + 2);
      }
      at += step;
      size += step;
    }
    return size;
  }

  /** Writes the two or three bytes of a character, and returns the index after them. */
  private int encode(char c, int index) {
    int end = index;
    if (c < 0x800) {
      unescaped[end++] = (byte) (0xc0 | c >> 6);
    } else {
      unescaped[end++] = (byte) (0xe0 | c >> 12);
      unescaped[end++] = (byte) (0x80 | (c >> 6 & 0x3f));
    }
    unescaped[end++] = (byte) (0x80 | (c & 0x3f));
    return end;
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
    int end = escapesBase64 ? bytes.length : ByteScan.quoteAfterBase64(bytes, start);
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
