package io.tern.node.webhooks;

import io.tern.protocols.JsonValue;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A value in a sender's JSON. What is absent or has another type reads as empty, because stores
 * leave out zeros and empty strings.
 */
record Json(@Nullable JsonValue value) {

  Map<String, JsonValue> members() {
    return value instanceof JsonValue.Members object ? object.members() : Map.of();
  }

  Json get(String member) {
    return new Json(members().get(member));
  }

  boolean isObject() {
    return value instanceof JsonValue.Members;
  }

  boolean isList() {
    return value instanceof JsonValue.Items;
  }

  List<Json> items() {
    return value instanceof JsonValue.Items list
        ? list.items().stream().map(Json::new).toList()
        : List.of();
  }

  String text() {
    return value instanceof JsonValue.Text text ? text.text() : "";
  }

  boolean isTrue() {
    return value instanceof JsonValue.Literal literal && literal.text().equals("true");
  }

  /** Zero unless it is a whole number that is not negative and fits. */
  long number() {
    try {
      return value instanceof JsonValue.Literal literal
          ? Math.max(0, Long.parseLong(literal.text()))
          : 0;
    } catch (NumberFormatException other) {
      return 0;
    }
  }
}
