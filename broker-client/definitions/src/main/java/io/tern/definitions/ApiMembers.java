package io.tern.definitions;

import com.google.common.base.Strings;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.tern.definitions.setup.DeliveryStreamSetup;
import io.tern.definitions.setup.Unlisted;
import io.tern.proto.wire.WireProto;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and writes a part of a definitions file that is written as the JSON of an API's request.
 */
final class ApiMembers {
  /** A timestamp of YAML 1.1: the date, the time, and the hours and minutes of the offset. */
  private static final Pattern TIMESTAMP =
      Pattern.compile(
          "(\\d{4}-\\d\\d?-\\d\\d?)(?:(?:[Tt]|\\s++)(\\d\\d?:[\\d:.]++)\\s*+(?:[Zz]|([+-])(\\d\\d?):?(\\d\\d)?)?)?");

  private ApiMembers() {}

  /** An existing resource keeps the members that this entry does not have. */
  static Unlisted unlisted(Element entry) {
    return new Unlisted(
        /* areKept= */ true,
        entry.fields().values().stream()
            .filter(each -> each.content() instanceof Element.Items && each.items().isEmpty())
            .map(Element::name)
            .toList());
  }

  /**
   * Sets the members that the element has. A required RoleARN may be left out.
   *
   * @throws IllegalArgumentException with the line of an unknown key or of a wrong type
   */
  static Message read(Element given, Message.Builder shape) {
    List<FieldDescriptor> fields = shape.getDescriptorForType().getFields();
    if (fields.isEmpty() && !given.fields().isEmpty()) {
      throw given.mistake(given.name() + " is not supported");
    }
    given.allowOnly(
        given.name(), fields.stream().map(FieldDescriptor::getJsonName).toArray(String[]::new));
    for (FieldDescriptor field : fields) {
      Element value = given.get(field.getJsonName());
      if (value.isPresent()) {
        set(shape, field, value);
      } else if (isRequiredRole(field)) {
        shape.setField(field, DeliveryStreamSetup.ANY_ROLE);
      }
    }
    return shape.build();
  }

  /** Sets the members with these names, as far as the element has them. */
  static void setAll(Message.Builder shape, Element given, List<String> names) {
    for (FieldDescriptor field : shape.getDescriptorForType().getFields()) {
      if (names.contains(field.getJsonName()) && given.has(field.getJsonName())) {
        set(shape, field, given.get(field.getJsonName()));
      }
    }
  }

  private static void set(Message.Builder shape, FieldDescriptor field, Element value) {
    if (field.isMapField()) {
      List<FieldDescriptor> parts = field.getMessageType().getFields();
      value
          .texts()
          .forEach((key, text) ->
              shape.addRepeatedField(
                  field,
                  shape
                      .newBuilderForField(field)
                      .setField(parts.getFirst(), key)
                      .setField(parts.getLast(), text)
                      .build()));
    } else if (field.isRepeated()) {
      value.items().forEach(each -> shape.addRepeatedField(field, single(shape, field, each)));
    } else {
      shape.setField(field, single(shape, field, value));
    }
  }

  private static Object single(Message.Builder shape, FieldDescriptor field, Element value) {
    return switch (field.getJavaType()) {
      case MESSAGE -> read(value, shape.newBuilderForField(field));
      case INT -> Integer.valueOf((int) number(value, Integer.MAX_VALUE));
      case LONG -> Long.valueOf(isDate(field) ? millis(value) : number(value, Long.MAX_VALUE));
      case DOUBLE -> Double.valueOf(decimal(value));
      case BOOLEAN -> value.isTrue();
      default -> text(field.getJsonName(), value);
    };
  }

  private static String text(String member, Element value) {
    return switch (member) {
      case "EventPattern", "Input" -> MappingEntry.pattern(value);
      // YAML 1.1 reads OFF without quotes as false.
      case "Mode", "Level" -> value.text().equals("false") ? "OFF" : value.text();
      default -> value.text();
    };
  }

  private static boolean isDate(FieldDescriptor field) {
    return field.getJsonName().endsWith("Date");
  }

  /** A time without an offset is in UTC. An empty one is 0, which removes the date. */
  private static long millis(Element value) {
    String text = value.text().strip();
    Matcher parts = TIMESTAMP.matcher(text);
    try {
      if (!parts.matches()) {
        return text.isEmpty() ? 0 : Instant.parse(text).toEpochMilli();
      }
      String time =
          Objects.requireNonNullElse(parts.group(2), "00:00").replaceFirst("^\\d:", "0$0");
      String offset =
          parts.group(3) == null
              ? "Z"
              : parts.group(3)
                  + Strings.padStart(parts.group(4), 2, '0')
                  + ":"
                  + Objects.requireNonNullElse(parts.group(5), "00");
      String date = parts.group(1).replaceAll("-(\\d)\\b", "-0$1");
      return OffsetDateTime.parse(date + "T" + time + offset).toInstant().toEpochMilli();
    } catch (DateTimeException | ArithmeticException invalid) {
      throw value.mistake(value.name() + " must be a time such as 2027-01-31T09:00:00Z");
    }
  }

  private static double decimal(Element value) {
    try {
      return new BigDecimal(value.text().strip()).doubleValue();
    } catch (NumberFormatException invalid) {
      throw value.mistake(value.name() + " must be a number, not \"" + value.text() + "\"");
    }
  }

  /** The APIs write -1 for no limit. */
  private static long number(Element value, long most) {
    String digits = value.text().strip();
    if (!digits.matches("-1|\\d{1,19}")
        || new BigInteger(digits).compareTo(BigInteger.valueOf(most)) > 0) {
      throw value.mistake(value.name() + " must be a whole number, not \"" + digits + "\"");
    }
    return Long.parseLong(digits);
  }

  private static boolean isRequiredRole(FieldDescriptor field) {
    return field.getJsonName().equals("RoleARN")
        && field.getOptions().getExtension(WireProto.constraint).getRequired();
  }

  /** The reverse of {@link #read}. */
  static Map<String, Object> write(Message message) {
    Map<String, Object> members = new LinkedHashMap<>();
    message
        .getAllFields()
        .forEach((field, value) -> {
          if (field.isMapField()) {
            members.put(field.getJsonName(), entries((List<?>) value));
          } else if (isDate(field)) {
            members.put(field.getJsonName(), Instant.ofEpochMilli((Long) value).toString());
          } else if (!isRequiredRole(field) || !value.equals(DeliveryStreamSetup.ANY_ROLE)) {
            members.put(field.getJsonName(), plain(value));
          }
        });
    return members;
  }

  /** Messages whose two fields are a key and a value, such as tags, sorted by key. */
  static Map<String, Object> entries(List<?> pairs) {
    Map<String, Object> entries = new TreeMap<>();
    for (Object each : pairs) {
      Message pair = (Message) each;
      List<FieldDescriptor> parts = pair.getDescriptorForType().getFields();
      entries.put(pair.getField(parts.getFirst()).toString(), pair.getField(parts.getLast()));
    }
    return entries;
  }

  private static Object plain(Object value) {
    return switch (value) {
      case Message message -> write(message);
      case List<?> list -> list.stream().map(ApiMembers::plain).toList();
      default -> value;
    };
  }
}
