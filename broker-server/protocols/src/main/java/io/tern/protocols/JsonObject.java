package io.tern.protocols;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds a JSON object, with its members in the order in which they were added. */
public final class JsonObject {

  private final Map<String, JsonValue> members = new LinkedHashMap<>();

  /** The value is text, a finite number, a boolean, JSON, or a list of those. */
  @CanIgnoreReturnValue
  public JsonObject with(String name, @Nullable Object value) {
    members.put(name, json(value));
    return this;
  }

  /** Leaves out null and the empty text. */
  @CanIgnoreReturnValue
  public JsonObject withIfPresent(String name, @Nullable Object value) {
    return value == null || value.equals("") ? this : with(name, value);
  }

  public String toJson() {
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
