package io.tern.command.output;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Turns a document into the value of an answer. */
public final class Documents {
  private Documents() {}

  /** For maps, lists and texts. */
  public static Value value(@Nullable Object given) {
    return switch (given) {
      case Map<?, ?> map -> {
        List<Value.Field> fields = new ArrayList<>();
        map.forEach(
            (name, value) -> fields.add(new Value.Field(String.valueOf(name), value(value))));
        yield new Value.Fields(fields);
      }
      case List<?> list -> {
        List<Value> values = new ArrayList<>();
        list.forEach(each -> values.add(value(each)));
        yield new Value.Sequence(values);
      }
      case null -> new Value.Text("");
      default -> new Value.Text(String.valueOf(given));
    };
  }
}
