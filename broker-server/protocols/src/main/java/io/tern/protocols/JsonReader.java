package io.tern.protocols;

import com.fasterxml.jackson.core.Base64Variant;
import com.fasterxml.jackson.core.Base64Variants;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.InputCoercionException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import io.tern.protocols.ShapePlan.Member;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the JSON document of a request into its Protobuf message. {@link AwsJson} uses it.
 *
 * <p>Tolerant as AWS is: unknown members are skipped, null means absent, of repeated members the
 * last counts. Strict about types.
 */
public final class JsonReader {
  static final int NUMBER_CHARACTERS = 64;
  private static final int NAME_CHARACTERS = 1_024;
  private static final Base64Variant BASE64 = Base64Variants.MIME_NO_LINEFEEDS.withPaddingAllowed();

  /** For services with types that contain themselves. DynamoDB's 32 levels are 64 in JSON. */
  static final int RECURSIVE_DEPTH = 2 * Limits.REQUEST_DEPTH;

  /** Lower than the parser's limit, so that the error can name the member. */
  static final int MEMBER_DEPTH = 100;

  private final JsonFactory factory;

  public JsonReader() {
    this(Limits.REQUEST_DEPTH);
  }

  /**
   * @param depth how deep objects and lists may be nested, known and unknown members alike
   */
  public JsonReader(int depth) {
    this(depth, Limits.REQUEST_BYTES);
  }

  public JsonReader(int depth, int documentBytes) {
    this.factory =
        JsonFactory.builder()
            .streamReadConstraints(
                StreamReadConstraints.builder()
                    .maxNestingDepth(depth)
                    .maxTokenCount(Limits.REQUEST_TOKENS)
                    .maxStringLength(Limits.REQUEST_BYTES)
                    .maxDocumentLength(documentBytes)
                    .maxNumberLength(NUMBER_CHARACTERS)
                    .maxNameLength(NAME_CHARACTERS)
                    .build())
            .build();
  }

  /**
   * Reads the document; an empty one counts as an empty object.
   *
   * @throws TernException SERIALIZATION, when it is not a document of this shape
   */
  public Message read(byte[] document, ShapePlan plan, Message prototype) {
    if (document.length == 0) {
      return prototype;
    }
    try (JsonParser parser = factory.createParser(document)) {
      JsonToken first = parser.nextToken();
      if (first == null) {
        return prototype;
      }
      if (first != JsonToken.START_OBJECT) {
        throw refused("The request body must be a JSON object.");
      }
      Message.Builder message = prototype.newBuilderForType();
      readShape(parser, plan, message);
      if (parser.nextToken() != null) {
        throw refused("The request body must be one JSON object.");
      }
      return message.build();
    } catch (StreamConstraintsException e) {
      throw refused(
          "The request body is nested too deeply, or its elements are too many or too long.");
    } catch (JacksonException e) {
      throw refused("The request body is not valid JSON.");
    } catch (IOException e) {
      // Malformed UTF-8 in the middle of a character arrives as this.
      throw refused("The request body is not valid UTF-8 encoded JSON.");
    }
  }

  private void readShape(JsonParser parser, ShapePlan plan, Message.Builder message)
      throws IOException {
    for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
      JsonToken token = parser.nextToken();
      Member member = plan.byJsonName(name);
      if (member == null) {
        parser.skipChildren();
        continue;
      }
      readMember(parser, token, member, message);
    }
  }

  private void readMember(
      JsonParser parser, JsonToken token, Member member, Message.Builder message)
      throws IOException {
    switch (member.arity()) {
      case SINGLE -> readSingle(parser, token, member, message);
      case LIST -> readList(parser, token, member, message);
      case MAP -> readMap(parser, token, member, message);
    }
  }

  private void readSingle(
      JsonParser parser, JsonToken token, Member member, Message.Builder message)
      throws IOException {
    FieldDescriptor field = member.field();
    Object value = readValue(parser, token, member, message, field);
    if (value == null) {
      message.clearField(field);
    } else {
      message.setField(field, value);
    }
  }

  private void readList(JsonParser parser, JsonToken token, Member member, Message.Builder message)
      throws IOException {
    startOver(member, message);
    if (token == JsonToken.VALUE_NULL) {
      return;
    }
    expect(token == JsonToken.START_ARRAY, member, "a list");
    for (JsonToken next = parser.nextToken();
        next != JsonToken.END_ARRAY;
        next = parser.nextToken()) {
      Object value = readValue(parser, next, member, message, member.field());
      if (value != null) {
        message.addRepeatedField(member.field(), value);
      }
    }
  }

  private void readMap(JsonParser parser, JsonToken token, Member member, Message.Builder message)
      throws IOException {
    startOver(member, message);
    if (token == JsonToken.VALUE_NULL) {
      return;
    }
    expect(token == JsonToken.START_OBJECT, member, "a map");
    for (String key = parser.nextFieldName(); key != null; key = parser.nextFieldName()) {
      Message.Builder entry = message.newBuilderForField(member.field());
      Object value = readValue(parser, parser.nextToken(), member, entry, member.mapValue());
      if (value != null) {
        entry.setField(member.mapKey(), key).setField(member.mapValue(), value);
        message.addRepeatedField(member.field(), entry.build());
      }
    }
  }

  /** A member that occurs twice counts as its last occurrence only. */
  private static void startOver(Member member, Message.Builder message) {
    if (message.getRepeatedFieldCount(member.field()) > 0) {
      message.clearField(member.field());
    }
  }

  /**
   * Reads one value at the current token; null for null.
   *
   * @param owner the message whose field the value is for
   */
  private @Nullable Object readValue(
      JsonParser parser,
      JsonToken token,
      Member member,
      Message.Builder owner,
      FieldDescriptor field)
      throws IOException {
    if (token == JsonToken.VALUE_NULL) {
      return null;
    }
    return switch (member.form()) {
      case TEXT -> {
        if (token == JsonToken.VALUE_NUMBER_INT || token == JsonToken.VALUE_NUMBER_FLOAT) {
          throw refused("NUMBER_VALUE can not be converted to a String");
        }
        expect(token == JsonToken.VALUE_STRING, member, "a string");
        yield parser.getText();
      }
      case INTEGER ->
          (int) readInteger(parser, token, member, Integer.MIN_VALUE, Integer.MAX_VALUE);
      case LONG ->
          member.isTimestamp()
              ? readMillis(parser, token, member)
              : readInteger(parser, token, member, Long.MIN_VALUE, Long.MAX_VALUE);
      case DOUBLE -> readDouble(parser, token, member);
      case BOOLEAN -> {
        expect(
            token == JsonToken.VALUE_TRUE || token == JsonToken.VALUE_FALSE, member, "a boolean");
        yield token == JsonToken.VALUE_TRUE;
      }
      case ENUM -> {
        Object named = field.getEnumType().findValueByName(parser.getText());
        if (named == null) {
          throw refused(
              "The member "
                  + member.jsonName()
                  + " must be one of "
                  + field.getEnumType().getValues()
                  + ".");
        }
        yield named;
      }
      case BLOB -> readBlob(parser, token, member);
      case SHAPE -> readNested(parser, token, member, owner.newBuilderForField(field));
    };
  }

  private Message readNested(
      JsonParser parser, JsonToken token, Member member, Message.Builder nested)
      throws IOException {
    if (parser.getParsingContext().getNestingDepth() > MEMBER_DEPTH) {
      throw refused(
          "The member %s is nested more than %d levels deep."
              .formatted(member.jsonName(), MEMBER_DEPTH));
    }
    Member unwrapped = member.shape().unwrapped();
    if (unwrapped == null) {
      expect(token == JsonToken.START_OBJECT, member, "an object");
      readShape(parser, member.shape(), nested);
    } else {
      // Checked here as well: the caller has never heard of the inner field's name.
      boolean isList = unwrapped.arity() == ShapePlan.Arity.LIST;
      expect(
          token == (isList ? JsonToken.START_ARRAY : JsonToken.START_OBJECT),
          member,
          isList ? "a list" : "a map");
      readMember(parser, token, unwrapped, nested);
    }
    return nested.build();
  }

  private static long readMillis(JsonParser parser, JsonToken token, Member member)
      throws IOException {
    expect(token.isNumeric(), member, "a number of seconds since 1970");
    return DocumentReader.truncated(JsonScanner.decimal(parser.getText()).movePointRight(3));
  }

  private static double readDouble(JsonParser parser, JsonToken token, Member member)
      throws IOException {
    Double named = token == JsonToken.VALUE_STRING ? Doubles.nonFinite(parser.getText()) : null;
    if (named != null) {
      return named;
    }
    expect(token.isNumeric(), member, "a number");
    double value = parser.getDoubleValue();
    if (Double.isInfinite(value)) {
      throw outOfRange(member);
    }
    return value;
  }

  private static long readInteger(
      JsonParser parser, JsonToken token, Member member, long minimum, long maximum)
      throws IOException {
    boolean whole = token == JsonToken.VALUE_NUMBER_INT;
    if (token == JsonToken.VALUE_NUMBER_FLOAT) {
      // Some languages know only one kind of number and write 30 as 30.0.
      whole = parser.getDoubleValue() == Math.rint(parser.getDoubleValue());
    }
    if (token == JsonToken.VALUE_STRING) {
      throw refused("STRING_VALUE can not be converted to an Integer");
    }
    expect(whole, member, "an integer");
    try {
      long value = parser.getLongValue();
      if (value >= minimum && value <= maximum) {
        return value;
      }
    } catch (InputCoercionException e) {
      // Beyond 64 bits: out of range as well.
    }
    throw outOfRange(member);
  }

  private static TernException outOfRange(Member member) {
    return refused("The value of the member " + member.jsonName() + " is out of range.");
  }

  private static Object readBlob(JsonParser parser, JsonToken token, Member member)
      throws IOException {
    expect(token == JsonToken.VALUE_STRING, member, "a base64-encoded string");
    try {
      return UnsafeByteOperations.unsafeWrap(parser.getBinaryValue(BASE64));
    } catch (StreamConstraintsException e) {
      throw e;
    } catch (JacksonException e) {
      throw refused("The member " + member.jsonName() + " must be a base64-encoded string.");
    }
  }

  private static void expect(boolean met, Member member, String what) {
    if (!met) {
      throw refused("The member " + member.jsonName() + " must be " + what + ".");
    }
  }

  private static TernException refused(String detail) {
    return new TernException(ErrorCode.SERIALIZATION, detail);
  }
}
