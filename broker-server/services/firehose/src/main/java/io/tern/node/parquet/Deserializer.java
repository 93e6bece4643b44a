package io.tern.node.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.tern.node.parquet.Value.Binary;
import io.tern.node.parquet.Value.Bits;
import io.tern.node.parquet.Value.Group;
import io.tern.state.Bytes;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Fits JSON documents to a table, as OpenX's or Hive's JSON SerDe does. OpenX is lenient: it reads
 * numbers from strings, wraps a single value in an array, and keeps nested JSON as text.
 */
public final class Deserializer {
  /** Of one record; bounds the heap that its rows take. */
  private static final int MOST_VALUES = 250_000;

  private static final int LONGEST_NUMBER = 400;

  private final boolean isLenient;
  private final boolean ignoresCase;
  private final boolean replacesDots;
  private final Map<String, String> keysByColumn;
  private final Timestamps timestamps;

  /** A document does not fit the table. The message names the column. */
  public static final class Mismatch extends Exception {
    private static final long serialVersionUID = 1;

    Mismatch(String message) {
      super(message, null, false, false);
    }
  }

  private Deserializer(
      boolean isLenient,
      boolean ignoresCase,
      boolean replacesDots,
      Map<String, String> keysByColumn,
      Timestamps timestamps) {
    this.isLenient = isLenient;
    this.ignoresCase = ignoresCase;
    this.replacesDots = replacesDots;
    this.keysByColumn = Map.copyOf(keysByColumn);
    this.timestamps = timestamps;
  }

  public static Deserializer openX(
      boolean ignoresCase, boolean replacesDots, Map<String, String> keysByColumn) {
    return new Deserializer(true, ignoresCase, replacesDots, keysByColumn, new Timestamps());
  }

  /** Throws {@link IllegalArgumentException} if a format is invalid. */
  public static Deserializer hive(List<String> timestampFormats) {
    return new Deserializer(false, true, false, Map.of(), new Timestamps(timestampFormats));
  }

  /** One row for each document of a record. */
  public List<Value> rows(Field table, List<JsonNode> documents) throws Mismatch {
    Rows rows = new Rows();
    List<Value> converted = new ArrayList<>();
    for (JsonNode document : documents) {
      if (!document.isObject()) {
        throw new Mismatch("The top level must be a JSON object.");
      }
      converted.add(rows.value(table, document));
    }
    return converted;
  }

  /** The conversion of one record, which counts its values. */
  private final class Rows {
    private int values;

    Value value(Field field, JsonNode json) throws Mismatch {
      boolean isNull = json.isNull() || json.isMissingNode();
      values += isNull || json.isEmpty() ? field.leaves() : 1;
      if (values > MOST_VALUES) {
        throw new Mismatch("The record has more than " + MOST_VALUES + " values.");
      } else if (isNull) {
        return Value.NULL;
      }
      try {
        return field.children().isEmpty() ? primitive(field, json) : container(field, json);
      } catch (IllegalArgumentException | ArithmeticException | DateTimeException _) {
        throw new Mismatch(
            "The value of '%s' is not a valid %s."
                .formatted(field.name(), field.type().name().toLowerCase(Locale.ROOT)));
      }
    }

    private Value container(Field field, JsonNode json) throws Mismatch {
      if (field.type() == Field.Type.STRUCT) {
        return struct(field, json);
      }
      List<Field> parts = field.children().getFirst().children();
      List<Value> entries = new ArrayList<>();
      if (field.type() == Field.Type.ARRAY) {
        require(json.isArray() || isLenient);
        for (JsonNode item : json.isArray() ? json : List.of(json)) {
          entries.add(new Group(List.of(value(parts.getFirst(), item))));
        }
      } else {
        require(json.isObject());
        for (Map.Entry<String, JsonNode> member : members(json, isLenient).entrySet()) {
          Value key = value(parts.getFirst(), TextNode.valueOf(member.getKey()));
          entries.add(new Group(List.of(key, value(parts.getLast(), member.getValue()))));
        }
      }
      return new Group(List.of(new Group(entries)));
    }

    private Value struct(Field field, JsonNode json) throws Mismatch {
      require(json.isObject() || (json.isArray() && isLenient));
      Map<String, JsonNode> members = members(json, true);
      List<Value> row = new ArrayList<>();
      for (Field member : field.children()) {
        String key = normalized(keysByColumn.getOrDefault(member.name(), member.name()));
        JsonNode given =
            json.isArray()
                ? json.path(row.size())
                : members.getOrDefault(key, MissingNode.getInstance());
        row.add(value(member, given));
      }
      return new Group(row);
    }
  }

  private Map<String, JsonNode> members(JsonNode object, boolean normalizes) {
    Map<String, JsonNode> members = new LinkedHashMap<>();
    object.forEachEntry((key, value) -> members.put(normalizes ? normalized(key) : key, value));
    return members;
  }

  private String normalized(String key) {
    String dotless = replacesDots ? key.replace('.', '_') : key;
    return ignoresCase ? dotless.toLowerCase(Locale.ROOT) : dotless;
  }

  private Value primitive(Field field, JsonNode json) {
    require(json.isValueNode() || (isLenient && field.type() == Field.Type.STRING));
    return switch (field.type()) {
      case BOOLEAN -> {
        boolean isTrue = json.asText().equalsIgnoreCase("true");
        require(isTrue || json.asText().equalsIgnoreCase("false"));
        yield new Bits(isTrue ? 1 : 0, 1);
      }
      case TINYINT -> new Bits(whole(json).byteValueExact(), Integer.BYTES);
      case SMALLINT -> new Bits(whole(json).shortValueExact(), Integer.BYTES);
      case INT -> new Bits(whole(json).intValueExact(), Integer.BYTES);
      case BIGINT -> new Bits(whole(json).longValueExact(), Long.BYTES);
      case FLOAT -> new Bits(Float.floatToIntBits(number(json).floatValue()), Float.BYTES);
      case DOUBLE -> new Bits(Double.doubleToLongBits(number(json).doubleValue()), Double.BYTES);
      case DECIMAL -> decimal(field, number(json).setScale(field.scale(), RoundingMode.HALF_UP));
      case STRING -> string(field, json.isValueNode() ? json.asText() : nested(json));
      case DATE ->
          new Bits(Math.toIntExact(LocalDate.parse(json.asText()).toEpochDay()), Integer.BYTES);
      case TIMESTAMP ->
          new Bits(
              timestamps.micros(json.isNumber() ? number(json).toPlainString() : json.asText()),
              Long.BYTES);
      case ARRAY, MAP, STRUCT -> throw new IllegalStateException(field + " has no children");
    };
  }

  /** JSON text in which numbers keep their spelling. */
  private static String nested(JsonNode json) {
    if (json.isObject()) {
      return json.propertyStream()
          .map(member -> TextNode.valueOf(member.getKey()) + ":" + nested(member.getValue()))
          .collect(Collectors.joining(",", "{", "}"));
    } else if (json.isArray()) {
      return json.valueStream()
          .map(Deserializer::nested)
          .collect(Collectors.joining(",", "[", "]"));
    }
    return json.isTextual() ? json.toString() : json.asText();
  }

  private BigDecimal whole(JsonNode json) {
    return number(json).setScale(0, RoundingMode.DOWN);
  }

  /** The limits keep a number such as 1e999999999 from being written out. */
  private BigDecimal number(JsonNode json) {
    require(json.isNumber() || (isLenient && json.asText().length() <= LONGEST_NUMBER));
    BigDecimal number = json.isNumber() ? json.decimalValue() : new BigDecimal(json.asText());
    require(number.scale() >= -LONGEST_NUMBER && number.scale() <= LONGEST_NUMBER);
    return number;
  }

  private static Value decimal(Field field, BigDecimal number) {
    require(number.precision() <= field.precision());
    byte[] shortest = number.unscaledValue().toByteArray();
    byte[] fixed = new byte[field.decimalBytes()];
    Arrays.fill(fixed, (byte) (number.signum() < 0 ? -1 : 0));
    System.arraycopy(shortest, 0, fixed, fixed.length - shortest.length, shortest.length);
    return new Binary(Bytes.of(fixed));
  }

  private static Value string(Field field, String text) {
    boolean isTooLong =
        field.precision() > 0 && text.codePointCount(0, text.length()) > field.precision();
    String kept =
        isTooLong ? text.substring(0, text.offsetByCodePoints(0, field.precision())) : text;
    return new Binary(Bytes.of(kept.getBytes(UTF_8)));
  }

  private static void require(boolean holds) {
    if (!holds) {
      throw new IllegalArgumentException();
    }
  }
}
