package io.tern.node.expressions;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.tern.proto.dynamodb.AttributeList;
import io.tern.proto.dynamodb.AttributeMap;
import io.tern.proto.dynamodb.AttributeValue;
import io.tern.proto.dynamodb.StringList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Validates, measures and orders attribute values. In a canonical value numbers have one spelling
 * and sets are sorted, so that two are equal exactly if DynamoDB takes them for equal.
 */
public final class Values {
  private static final int CONTAINER_BYTES = 3;

  /** The objects of a parsed value, and of a map's entry. */
  private static final int OBJECT_BYTES = 100;

  private Values() {}

  public static AttributeValue string(String text) {
    return AttributeValue.newBuilder().setS(text).build();
  }

  public static AttributeValue number(long number) {
    return number(Long.toString(number));
  }

  static AttributeValue number(String canonical) {
    return AttributeValue.newBuilder().setN(canonical).build();
  }

  static AttributeValue binary(ByteString bytes) {
    return AttributeValue.newBuilder().setB(bytes).build();
  }

  static AttributeValue map(Map<String, AttributeValue> members) {
    return AttributeValue.newBuilder()
        .setM(AttributeMap.newBuilder().putAllValues(members))
        .build();
  }

  static AttributeValue list(List<AttributeValue> elements) {
    return AttributeValue.newBuilder()
        .setL(AttributeList.newBuilder().addAllValues(elements))
        .build();
  }

  /** The canonical form of an item or a key. Throws {@link TernException} for an invalid one. */
  public static Map<String, AttributeValue> canonical(Map<String, AttributeValue> item) {
    return canonical(item, 1);
  }

  static AttributeValue canonical(AttributeValue value) {
    return canonical(value, 1);
  }

  private static Map<String, AttributeValue> canonical(
      Map<String, AttributeValue> members, int level) {
    Map<String, AttributeValue> canonical = new LinkedHashMap<>();
    members.forEach((name, value) -> {
      if (name.isEmpty()) {
        throw DynamoError.invalidParameter("Empty attribute name");
      }
      canonical.put(name, canonical(value, level));
    });
    return canonical;
  }

  private static AttributeValue canonical(AttributeValue value, int level) {
    if (level > ExpressionLimits.NESTING) {
      throw DynamoError.invalid("Nesting Levels have exceeded supported limits");
    }
    ValueType type = ValueType.of(value);
    if (type == ValueType.NULL && !value.getNull()) {
      throw DynamoError.invalidParameter("Null attribute value types must have the value of true");
    }
    return switch (type) {
      case S, B, BOOL, NULL -> value;
      case N -> number(Numbers.canonical(value.getN()));
      case SS, NS, BS -> canonicalSet(type, value);
      case M -> map(canonical(value.getM().getValuesMap(), level + 1));
      case L -> list(elements(value).stream().map(each -> canonical(each, level + 1)).toList());
    };
  }

  private static AttributeValue canonicalSet(ValueType type, AttributeValue value) {
    List<AttributeValue> elements = elements(value).stream().map(Values::canonical).toList();
    if (elements.isEmpty()) {
      throw DynamoError.invalidParameter(
          type == ValueType.BS
              ? "Binary sets should not be empty"
              : "An %s set  may not be empty"
                  .formatted(type == ValueType.SS ? "string" : "number"));
    }
    AttributeValue set = set(type, elements);
    if (elements(set).size() == elements.size()) {
      return set;
    }
    throw type == ValueType.NS
        ? DynamoError.invalid("Input collection contains duplicates")
        : DynamoError.invalidParameter(
            "Input collection %s%s contains duplicates."
                .formatted(
                    elements.stream().map(Values::text).toList(),
                    type == ValueType.BS ? "of type BS" : ""));
  }

  /** The canonical set of these canonical elements, which may repeat. */
  static AttributeValue set(ValueType type, List<AttributeValue> elements) {
    Map<String, AttributeValue> sorted = new TreeMap<>();
    elements.forEach(element -> sorted.put(sortable(element), element));
    AttributeValue.Builder set = AttributeValue.newBuilder();
    if (type == ValueType.BS) {
      sorted.values().forEach(element -> set.getBsBuilder().addValues(element.getB()));
    } else {
      StringList.Builder texts = type == ValueType.SS ? set.getSsBuilder() : set.getNsBuilder();
      sorted.values().forEach(element -> texts.addValues(text(element)));
    }
    return set.build();
  }

  /** The elements of a set or a list; none for other types. */
  static List<AttributeValue> elements(AttributeValue value) {
    return switch (ValueType.of(value)) {
      case SS -> value.getSs().getValuesList().stream().map(Values::string).toList();
      case NS -> value.getNs().getValuesList().stream().map(Values::number).toList();
      case BS -> value.getBs().getValuesList().stream().map(Values::binary).toList();
      case L -> value.getL().getValuesList();
      case S, N, B, M, NULL, BOOL -> List.of();
    };
  }

  /** A string, number or binary value as JSON has it. */
  public static String text(AttributeValue value) {
    return value.hasB()
        ? Base64.getEncoder().encodeToString(value.getB().toByteArray())
        : value.hasN() ? value.getN() : value.getS();
  }

  /**
   * A text that sorts as DynamoDB sorts the string, number or binary value. Its characters are from
   * 1 to 256, so that 0 can end it within a key.
   */
  public static String sortable(AttributeValue value) {
    if (value.hasN()) {
      return Numbers.sortable(value.getN());
    }
    ByteString bytes = value.hasB() ? value.getB() : value.getSBytes();
    char[] characters = new char[bytes.size()];
    for (int i = 0; i < characters.length; i++) {
      characters[i] = (char) (Byte.toUnsignedInt(bytes.byteAt(i)) + 1);
    }
    return new String(characters);
  }

  /** The size of an item, as DynamoDB counts it. */
  public static long bytes(Map<String, AttributeValue> item) {
    long bytes = 0;
    for (Map.Entry<String, AttributeValue> member : item.entrySet()) {
      bytes += member.getKey().getBytes(UTF_8).length + bytes(member.getValue());
    }
    return bytes;
  }

  public static long bytes(AttributeValue value) {
    return switch (ValueType.of(value)) {
      case S -> value.getSBytes().size();
      case N -> Numbers.bytes(value.getN());
      case B -> value.getB().size();
      case NULL, BOOL -> 1;
      case SS, NS, BS -> elements(value).stream().mapToLong(Values::bytes).sum();
      case L -> CONTAINER_BYTES + elements(value).stream().mapToLong(each -> 1 + bytes(each)).sum();
      case M ->
          CONTAINER_BYTES + value.getM().getValuesCount() + bytes(value.getM().getValuesMap());
    };
  }

  /** An estimate of the heap that a parsed item takes beside its texts. */
  public static long overheadBytes(Map<String, AttributeValue> item) {
    return 2L * OBJECT_BYTES
        + item.values().stream().mapToLong(value -> OBJECT_BYTES + overheadBytes(value)).sum();
  }

  private static long overheadBytes(AttributeValue value) {
    long bytes = OBJECT_BYTES + (value.hasM() ? overheadBytes(value.getM().getValuesMap()) : 0);
    for (AttributeValue element : elements(value)) {
      bytes += overheadBytes(element);
    }
    return bytes;
  }
}
