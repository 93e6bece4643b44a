package io.tern.node.alarms;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.tern.protocols.JsonValue;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the JSON objects in the messages and the history of alarms. */
final class JsonObject {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSZ", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private final Map<String, JsonValue> members = new LinkedHashMap<>();

  static String time(long millis) {
    return TIME.format(Instant.ofEpochMilli(millis));
  }

  /** The value is text, a finite number, a boolean, JSON, or a list of those. */
  @CanIgnoreReturnValue
  JsonObject with(String name, @Nullable Object value) {
    members.put(name, json(value));
    return this;
  }

  /** Leaves out null and the empty text. */
  @CanIgnoreReturnValue
  JsonObject withIfPresent(String name, @Nullable Object value) {
    return value == null || value.equals("") ? this : with(name, value);
  }

  String toJson() {
    return json(this).toJson();
  }

  private static JsonValue json(@Nullable Object value) {
    return switch (value) {
      case String text -> new JsonValue.Text(text);
      case JsonValue json -> json;
      case JsonObject object -> new JsonValue.Members(object.members);
      case List<?> list -> new JsonValue.Items(list.stream().map(JsonObject::json).toList());
      case null, default -> new JsonValue.Literal(String.valueOf(value));
    };
  }
}
