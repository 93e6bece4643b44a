package io.tern.protocols;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.tern.proto.wire.QuerySpelling;
import io.tern.proto.wire.QueryStyle;
import io.tern.proto.wire.WireProto;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the codecs have to know about one message type, read from its descriptor once: the names of
 * its members on each wire and the form of their values. Held by {@link Operation}.
 */
public final class ShapePlan {

  /** How often a member occurs. */
  enum Arity {
    SINGLE,
    LIST,
    MAP
  }

  /** What a value of a member is; of a map, what its values are. */
  enum Form {
    TEXT,
    INTEGER,
    LONG,
    DOUBLE,
    BOOLEAN,
    BLOB,
    ENUM,
    SHAPE
  }

  /** What stands before the number of an element of a list, and of a map, in the nested style. */
  static final String LIST_ELEMENT = "member";

  static final String MAP_ELEMENT = "entry";

  private final List<Member> members;
  private final Map<String, Member> byJsonName;
  private final @Nullable Member unwrapped;

  private ShapePlan(Descriptor descriptor, QueryStyle style, Map<Descriptor, ShapePlan> known) {
    // Registered before its members are read, so that a type that contains itself finds this plan.
    known.put(descriptor, this);
    this.members =
        descriptor.getFields().stream().map(field -> new Member(field, style, known)).toList();
    this.unwrapped = unwrapped(descriptor, members);
    this.byJsonName = HashMap.newHashMap(members.size());
    for (Member member : members) {
      byJsonName.put(member.jsonName(), member);
    }
  }

  /** Reads a descriptor and those below it; a type may contain itself. */
  public static ShapePlan of(Descriptor descriptor, QueryStyle style) {
    return of(descriptor, style, new HashMap<>());
  }

  private static ShapePlan of(
      Descriptor descriptor, QueryStyle style, Map<Descriptor, ShapePlan> known) {
    ShapePlan plan = known.get(descriptor);
    return plan == null ? new ShapePlan(descriptor, style, known) : plan;
  }

  private static @Nullable Member unwrapped(Descriptor descriptor, List<Member> members) {
    if (!descriptor.getOptions().getExtension(WireProto.unwrapped)) {
      return null;
    }
    if (members.size() != 1 || members.getFirst().arity() == Arity.SINGLE) {
      throw new IllegalArgumentException(
          descriptor.getFullName() + " is unwrapped and must have one field, a list or a map");
    }
    return members.getFirst();
  }

  /** The list or map that AWS JSON writes in place of the whole shape; null for most shapes. */
  @Nullable Member unwrapped() {
    return unwrapped;
  }

  /** In the order of the description, which is the order of answers. */
  List<Member> members() {
    return members;
  }

  @Nullable Member byJsonName(String name) {
    return byJsonName.get(name);
  }

  /** One member of a shape. */
  static final class Member {
    private final FieldDescriptor field;
    private final Arity arity;
    private final Form form;
    private final @Nullable FieldDescriptor mapKey;
    private final @Nullable FieldDescriptor mapValue;
    private final @Nullable ShapePlan shape;
    private final QuerySpelling spelling;
    private final byte[] jsonKey;
    private final byte[] cborKey;
    private final int number;
    private final boolean timestamp;
    private final boolean always;
    private final boolean required;
    private final boolean nested;

    private Member(FieldDescriptor field, QueryStyle style, Map<Descriptor, ShapePlan> known) {
      this.field = field;
      this.arity = field.isMapField() ? Arity.MAP : field.isRepeated() ? Arity.LIST : Arity.SINGLE;
      this.mapKey = field.isMapField() ? field.getMessageType().findFieldByNumber(1) : null;
      this.mapValue = field.isMapField() ? field.getMessageType().findFieldByNumber(2) : null;
      FieldDescriptor valueField = mapValue == null ? field : mapValue;
      this.form = form(valueField);
      this.shape =
          form == Form.SHAPE ? ShapePlan.of(valueField.getMessageType(), style, known) : null;
      this.nested = style == QueryStyle.NESTED;
      this.spelling = spelling(field, nested);
      this.jsonKey = ("\"" + field.getJsonName() + "\":").getBytes(StandardCharsets.US_ASCII);
      this.cborKey = CborWriter.encoded(field.getJsonName());
      this.number = field.getNumber();
      this.timestamp = field.getOptions().getExtension(WireProto.timestamp);
      this.always = field.getOptions().getExtension(WireProto.always);
      this.required = field.getOptions().getExtension(WireProto.required);
    }

    private static Form form(FieldDescriptor field) {
      return switch (field.getJavaType()) {
        case STRING -> Form.TEXT;
        case INT -> Form.INTEGER;
        case LONG -> Form.LONG;
        case BOOLEAN -> Form.BOOLEAN;
        case BYTE_STRING -> Form.BLOB;
        case MESSAGE -> Form.SHAPE;
        case ENUM -> Form.ENUM;
        case DOUBLE -> Form.DOUBLE;
        case FLOAT ->
            throw new IllegalArgumentException(field.getFullName() + " is a float; use double");
      };
    }

    private static QuerySpelling spelling(FieldDescriptor field, boolean nested) {
      QuerySpelling.Builder spelling = field.getOptions().getExtension(WireProto.query).toBuilder();
      if (spelling.getName().isEmpty()) {
        spelling.setName(field.getJsonName());
      }
      if (spelling.getKey().isEmpty()) {
        spelling.setKey(nested ? "key" : "Name");
      }
      if (spelling.getValue().isEmpty()) {
        spelling.setValue(nested ? "value" : "Value");
      }
      if (spelling.getJsonRendering().isEmpty()) {
        spelling.setJsonRendering(field.getJsonName());
      }
      return spelling.build();
    }

    FieldDescriptor field() {
      return field;
    }

    Arity arity() {
      return arity;
    }

    Form form() {
      return form;
    }

    /** The field of a map entry's key; only maps have one. */
    FieldDescriptor mapKey() {
      return present(mapKey);
    }

    /** The field of a map entry's value; only maps have one. */
    FieldDescriptor mapValue() {
      return present(mapValue);
    }

    /** The plan of the values; only values of form SHAPE have one. */
    ShapePlan shape() {
      return present(shape);
    }

    /** All names of AWS Query filled in. */
    QuerySpelling spelling() {
      return spelling;
    }

    String jsonName() {
      return field.getJsonName();
    }

    /** The name as it stands in a JSON document, with quotes and colon. */
    byte[] jsonKey() {
      return jsonKey;
    }

    /** The name as it stands in a CBOR document. */
    byte[] cborKey() {
      return cborKey;
    }

    /** The number of its field. */
    int number() {
      return number;
    }

    /** Whether its values are milliseconds since 1970. */
    boolean isTimestamp() {
      return timestamp;
    }

    /** Whether an answer has the member even when it is empty. */
    boolean isAlways() {
      return always;
    }

    /** Whether a request in AWS Query that does not say the list at all is refused. */
    boolean isRequired() {
      return required;
    }

    /** Whether AWS Query writes its elements below "member" or "entry". */
    boolean isNested() {
      return nested;
    }

    private <T> T present(@Nullable T part) {
      if (part == null) {
        throw new IllegalStateException(field.getFullName() + " is " + arity + " of " + form);
      }
      return part;
    }
  }
}
