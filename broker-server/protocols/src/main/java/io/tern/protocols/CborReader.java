package io.tern.protocols;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.tern.protocols.ShapePlan.Member;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;

/**
 * Reads the values of a CBOR document, of definite or indefinite length. Blobs are views of the
 * request's array. Tags are passed over, since the shape says which numbers are times.
 */
public final class CborReader extends DocumentReader {
  private static final int UNTIL_BREAK = -1;

  private final boolean hasSeconds;

  /** For Kinesis, whose SDKs send times in whole milliseconds. */
  public CborReader(byte[] bytes) {
    this(bytes, false);
  }

  public CborReader(byte[] bytes, boolean hasSeconds) {
    super(bytes);
    this.hasSeconds = hasSeconds;
  }

  @Override
  Kind peek() {
    while ((first() & Cbor.MAJOR_TYPE) == Cbor.TAG) {
      countToken();
      var _ = argument();
    }
    int first = first();
    return switch (first & Cbor.MAJOR_TYPE) {
      case Cbor.UNSIGNED, Cbor.NEGATIVE -> Kind.NUMBER;
      case Cbor.BYTES -> Kind.BYTES;
      case Cbor.TEXT -> Kind.TEXT;
      case Cbor.ARRAY -> Kind.LIST;
      case Cbor.MAP -> Kind.MAP;
      default ->
          switch (first) {
            case Cbor.FALSE, Cbor.TRUE -> Kind.BOOLEAN;
            case Cbor.NULL, Cbor.UNDEFINED -> Kind.NULL;
            case Cbor.HALF, Cbor.FLOAT, Cbor.DOUBLE -> Kind.NUMBER;
            default -> throw malformed();
          };
    };
  }

  @Override
  int open() {
    if (isIndefinite()) {
      at++;
      return UNTIL_BREAK;
    }
    return length();
  }

  @Override
  boolean hasNext(int opened, int index) {
    if (opened != UNTIL_BREAK) {
      return index < opened;
    }
    if (first() != Cbor.BREAK) {
      return true;
    }
    at++;
    return false;
  }

  @Override
  byte[] usualKey(Member member) {
    return member.cborKey();
  }

  @Override
  String key() {
    if (peek() != Kind.TEXT) {
      throw refused("The keys of a CBOR map must be texts.");
    }
    return text();
  }

  @Override
  void nothing() {
    at++;
  }

  @Override
  boolean bool() {
    return (bytes[at++] & 0xff) == Cbor.TRUE;
  }

  @Override
  BigDecimal number() {
    int first = first();
    long bits = argument();
    if (first < Cbor.HALF) {
      long magnitude = bits < 0 ? Long.MAX_VALUE : bits;
      return BigDecimal.valueOf(first < Cbor.NEGATIVE ? magnitude : ~magnitude);
    }
    double value =
        switch (first) {
          case Cbor.HALF -> Float.float16ToFloat((short) bits);
          case Cbor.FLOAT -> Float.intBitsToFloat((int) bits);
          default -> Double.longBitsToDouble(bits);
        };
    if (Double.isNaN(value)) {
      throw refused("The request body has a NaN where a number belongs.");
    }
    return finite(value);
  }

  /** A fraction always comes from a client that follows the RFC, and sends seconds. */
  @Override
  BigDecimal millis() {
    return !hasSeconds && first() < Cbor.HALF ? number() : number().movePointRight(3);
  }

  @Override
  String text() {
    if (isIndefinite()) {
      byte[] joined = chunks();
      return utf8(joined, 0, joined.length);
    }
    int length = length();
    at += length;
    return utf8(bytes, at - length, length);
  }

  @Override
  ByteString blob() {
    if ((first() & Cbor.MAJOR_TYPE) == Cbor.TEXT) {
      return fromBase64(text());
    }
    if (isIndefinite()) {
      return UnsafeByteOperations.unsafeWrap(chunks());
    }
    int length = length();
    at += length;
    return UnsafeByteOperations.unsafeWrap(bytes, at - length, length);
  }

  /** Joins a text or bytes of indefinite length. */
  private byte[] chunks() {
    int majorType = bytes[at++] & Cbor.MAJOR_TYPE;
    ByteArrayOutputStream joined = new ByteArrayOutputStream();
    while (hasNext(UNTIL_BREAK, 0)) {
      countToken();
      if ((first() & Cbor.MAJOR_TYPE) != majorType) {
        throw malformed();
      }
      int length = length();
      joined.write(bytes, at, length);
      at += length;
    }
    return joined.toByteArray();
  }

  @Override
  boolean isAtEnd() {
    return at == bytes.length;
  }

  private int first() {
    if (at >= bytes.length) {
      throw malformed();
    }
    return bytes[at] & 0xff;
  }

  private boolean isIndefinite() {
    return (first() & ~Cbor.MAJOR_TYPE) == Cbor.INDEFINITE;
  }

  /** A count of bytes or of elements; neither can be more than the bytes that are left. */
  private int length() {
    long length = argument();
    if (length < 0 || length > bytes.length - at) {
      throw malformed();
    }
    return (int) length;
  }

  /** Reads the head of an item. */
  private long argument() {
    int form = first() & ~Cbor.MAJOR_TYPE;
    at++;
    if (form < Cbor.ONE_BYTE) {
      return form;
    }
    int length = 1 << (form - Cbor.ONE_BYTE);
    if (form > Cbor.EIGHT_BYTES || length > bytes.length - at) {
      throw malformed();
    }
    long argument = 0;
    for (int i = 0; i < length; i++) {
      argument = (argument << 8) | (bytes[at++] & 0xff);
    }
    return argument;
  }

  @Override
  TernException malformed() {
    return refused("The request body is not valid CBOR, at byte " + at + ".");
  }
}
