package io.tern.protocols;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import io.tern.protocols.ShapePlan.Member;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * Reads one request of Kinesis or CloudWatch into its message. This class walks the shape and words
 * type errors as Kinesis does; {@link JsonScanner} and {@link CborReader} read the values.
 *
 * <p>Unknown members are skipped, null means absent, of repeated members the last counts, and
 * numbers are cut to the range of their type.
 */
public abstract sealed class DocumentReader permits JsonScanner, CborReader {
  private static final BigDecimal LOWEST = BigDecimal.valueOf(Long.MIN_VALUE);
  private static final BigDecimal HIGHEST = BigDecimal.valueOf(Long.MAX_VALUE);

  /** What a value is, with the start of the error text for a place where it does not belong. */
  enum Kind {
    NULL(""),
    BOOLEAN("class java.lang.Boolean"),
    NUMBER("class com.amazon.coral.value.json.numbers.TruncatingBigNumber"),
    TEXT("class java.lang.String"),
    BYTES("class java.nio.ByteBuffer"),
    LIST("Start of list found where not expected"),
    MAP("Start of structure or map found where not expected.");

    private final String wording;

    Kind(String wording) {
      this.wording = wording;
    }
  }

  final byte[] bytes;
  int at;
  private int depth;
  private int tokens;
  private int mostTokens = Limits.REQUEST_TOKENS;

  DocumentReader(byte[] bytes) {
    this.bytes = bytes;
  }

  /** Moves to the next value and says what it is. One of the methods below must read it next. */
  abstract Kind peek();

  /** Enters a list or a map; the result is for {@link #hasNext}. */
  abstract int open();

  /** Whether the list or map has an element with this index; if not, it is left. */
  abstract boolean hasNext(int opened, int index);

  /** The member's key as nearly all clients spell it. */
  abstract byte[] usualKey(Member member);

  abstract String key();

  abstract void nothing();

  abstract boolean bool();

  abstract BigDecimal number();

  /** Reads a number as a time. */
  abstract BigDecimal millis();

  abstract String text();

  /** Reads a text or bytes as a blob. */
  abstract ByteString blob();

  /** Whether nothing but padding is left. */
  abstract boolean isAtEnd();

  abstract TernException malformed();

  /**
   * Reads the document; an empty one counts as an empty object.
   *
   * @throws TernException SERIALIZATION, when it is not a document of this shape
   */
  public final Message read(ShapePlan plan, Message prototype) {
    if (isAtEnd()) {
      return prototype;
    }
    Message message = shape(peek(), plan, prototype.newBuilderForType());
    if (!isAtEnd()) {
      throw malformed();
    }
    return message;
  }

  /** The same for a service whose documents may have more parts than usual. */
  public final Message read(ShapePlan plan, Message prototype, int mostTokens) {
    this.mostTokens = mostTokens;
    return read(plan, prototype);
  }

  private Message shape(Kind kind, ShapePlan plan, Message.Builder message) {
    int opened = enter(kind, Kind.MAP);
    for (int i = 0; next(opened, i); i++) {
      Member member = member(plan);
      if (member != null) {
        readMember(member, message);
      }
    }
    return message.build();
  }

  final void readMember(Member member, Message.Builder message) {
    FieldDescriptor field = member.field();
    message.clearField(field);
    Kind kind = peek();
    if (isNull(kind)) {
      return;
    }
    switch (member.arity()) {
      case SINGLE -> message.setField(field, value(kind, member, message, field));
      case LIST -> list(enter(kind, Kind.LIST, "Expected list or null"), member, message);
      case MAP -> map(enter(kind, Kind.MAP, "Expected map or null"), member, message);
    }
  }

  private void list(int opened, Member member, Message.Builder message) {
    FieldDescriptor field = member.field();
    if (KinesisRecords.read(this, opened, member, message)) {
      return;
    }
    for (int i = 0; next(opened, i); i++) {
      Kind kind = peek();
      if (!isNull(kind)) {
        message.addRepeatedField(field, value(kind, member, message, field));
      } else if (member.form() == ShapePlan.Form.SHAPE) {
        // Results are matched to entries by position, so this one must fail its validation.
        message.addRepeatedField(field, message.newBuilderForField(field).build());
      }
    }
  }

  private void map(int opened, Member member, Message.Builder message) {
    for (int i = 0; next(opened, i); i++) {
      Message.Builder entry = message.newBuilderForField(member.field());
      entry.setField(member.mapKey(), key());
      Kind kind = peek();
      if (!isNull(kind)) {
        entry.setField(member.mapValue(), value(kind, member, entry, member.mapValue()));
        message.addRepeatedField(member.field(), entry.build());
      }
    }
  }

  private Object value(Kind kind, Member member, Message.Builder owner, FieldDescriptor field) {
    return switch (member.form()) {
      case TEXT -> readText(kind);
      case BLOB -> readBlob(kind);
      case INTEGER -> {
        expect(kind, Kind.NUMBER, "an Integer");
        yield Math.clamp(truncated(number()), Integer.MIN_VALUE, Integer.MAX_VALUE);
      }
      case LONG -> {
        expect(kind, Kind.NUMBER, member.isTimestamp() ? "milliseconds since epoch" : "an Long");
        yield truncated(member.isTimestamp() ? millis() : number());
      }
      case BOOLEAN -> {
        expect(kind, Kind.BOOLEAN, "an Boolean");
        yield bool();
      }
      case SHAPE -> shape(kind, member.shape(), owner.newBuilderForField(field));
      case DOUBLE -> {
        Double nonFinite = kind == Kind.TEXT ? Doubles.nonFinite(text()) : null;
        if (nonFinite != null) {
          yield nonFinite;
        }
        expect(kind, Kind.NUMBER, "a Double");
        yield number().doubleValue();
      }
      case ENUM -> throw new IllegalStateException("no API of AWS has an enum");
    };
  }

  final String readText(Kind kind) {
    expect(kind, Kind.TEXT, "an String");
    return text();
  }

  final ByteString readBlob(Kind kind) {
    if (kind != Kind.BYTES) {
      expect(kind, Kind.TEXT, "a Blob");
    }
    return blob();
  }

  /** Whether the value is null, which has then been read. */
  final boolean isNull(Kind kind) {
    if (kind == Kind.NULL) {
      nothing();
    }
    return kind == Kind.NULL;
  }

  /** Reads a key. Returns null for an unknown member, whose value has then been skipped. */
  final @Nullable Member member(ShapePlan plan) {
    for (int i = 0; i < plan.members().size(); i++) {
      Member member = plan.members().get(i);
      if (skip(usualKey(member))) {
        return member;
      }
    }
    Member member = plan.byJsonName(key());
    if (member == null) {
      skipValue();
    }
    return member;
  }

  /** Passes these bytes if they come next. */
  final boolean skip(byte[] expected) {
    int end = at + expected.length;
    // Most keys differ in their second byte.
    if (end > bytes.length
        || bytes[at + 1] != expected[1]
        || !Arrays.equals(bytes, at, end, expected, 0, expected.length)) {
      return false;
    }
    at = end;
    return true;
  }

  private void skipValue() {
    Kind kind = peek();
    switch (kind) {
      case NULL -> nothing();
      case BOOLEAN -> bool();
      case NUMBER -> number();
      case TEXT -> text();
      case BYTES -> blob();
      case LIST, MAP -> {
        int opened = enter(kind, kind);
        for (int i = 0; next(opened, i); i++) {
          if (kind == Kind.MAP) {
            key();
          }
          skipValue();
        }
      }
    }
  }

  /** Enters a structure, or another container that is known to be there. */
  final int enter(Kind kind, Kind wanted) {
    return enter(kind, wanted, "Expected null");
  }

  private int enter(Kind kind, Kind wanted, String forScalar) {
    if (kind != wanted) {
      throw refused(kind == Kind.LIST || kind == Kind.MAP ? kind.wording : forScalar);
    }
    if (++depth > Limits.REQUEST_DEPTH) {
      throw refused("The request body is nested more than " + Limits.REQUEST_DEPTH + " levels.");
    }
    return open();
  }

  /** Moves to the element with this index, or leaves the container. */
  final boolean next(int opened, int index) {
    countToken();
    boolean hasNext = hasNext(opened, index);
    if (!hasNext) {
      depth--;
    }
    return hasNext;
  }

  final void countToken() {
    if (++tokens > mostTokens) {
      throw refused("The request body has more than " + mostTokens + " parts.");
    }
  }

  private static void expect(Kind kind, Kind wanted, String type) {
    if (kind != wanted) {
      boolean isContainer = kind == Kind.LIST || kind == Kind.MAP;
      throw refused(isContainer ? kind.wording : kind.wording + " can not be converted to " + type);
    }
  }

  /** Without its fraction, and cut to the range of a long. */
  static long truncated(BigDecimal number) {
    return number.max(LOWEST).min(HIGHEST).setScale(0, RoundingMode.DOWN).longValue();
  }

  /** Infinity becomes the largest finite number. */
  static BigDecimal finite(double number) {
    return BigDecimal.valueOf(Math.clamp(number, -Double.MAX_VALUE, Double.MAX_VALUE));
  }

  /** The constructor of String is faster than a decoder, but replaces what is malformed. */
  static String strictUtf8(byte[] source, int from, int length) throws CharacterCodingException {
    String text = new String(source, from, length, StandardCharsets.UTF_8);
    return text.indexOf('\ufffd') < 0
        ? text
        : StandardCharsets.UTF_8
            .newDecoder()
            .decode(ByteBuffer.wrap(source, from, length))
            .toString();
  }

  static String utf8(byte[] source, int from, int length) {
    try {
      return strictUtf8(source, from, length);
    } catch (CharacterCodingException e) {
      throw refused("The request body has a text that is not valid UTF-8.");
    }
  }

  static ByteString fromBase64(String text) {
    String cause =
        "Base64 encoded length is expected a multiple of 4 bytes but found: " + text.length();
    if (text.length() % 4 == 0) {
      try {
        return UnsafeByteOperations.unsafeWrap(Base64.getDecoder().decode(text));
      } catch (IllegalArgumentException e) {
        int wrong = text.codePoints().filter(c -> !isBase64(c)).findFirst().orElse('=');
        cause = "Invalid Base64 character: '" + Character.toString(wrong) + "'";
      }
    }
    throw refused("'" + text + "' can not be converted to a Blob: " + cause);
  }

  private static boolean isBase64(int c) {
    return c < 128 && (Character.isLetterOrDigit(c) || c == '+' || c == '/');
  }

  public static TernException refused(String detail) {
    return new TernException(ErrorCode.SERIALIZATION, detail);
  }
}
