package io.tern.node.jq;

import static io.tern.node.jq.Values.number;
import static io.tern.node.jq.Values.string;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.DateTimeException;
import java.util.function.Supplier;

/**
 * The built-in functions on dates, all in UTC. A time is a number of seconds or a {@link
 * BrokenDownTime}.
 */
final class Dates {
  private static final long STEPS_PER_CHARACTER = 4;

  private Dates() {}

  static void addTo(Builtins builtins) {
    builtins.addPlain(
        "gmtime",
        (input, _) ->
            inRange(() -> BrokenDownTime.of((long) number(input)).toJson(number(input) % 1)));
    builtins.addPlain(
        "mktime",
        (input, _) -> {
          Values.require(input.isArray(), "a broken-down time", input);
          return inRange(() -> Values.of((double) BrokenDownTime.of(input).epochSeconds()));
        });
    builtins.addWithValue(
        "strftime",
        (input, format, budget) ->
            inRange(() ->
                Values.of(
                    new Strftime(BrokenDownTime.of(input), budget)
                        .format(string(format, budget)))));
    builtins.addWithValue(
        "strptime",
        (input, format, budget) -> {
          String conversions = string(format, budget);
          budget.spend(STEPS_PER_CHARACTER * conversions.length());
          return inRange(new Strptime(string(input, budget), conversions)::parse);
        });
  }

  private static JsonNode inRange(Supplier<JsonNode> computation) {
    try {
      return computation.get();
    } catch (DateTimeException outOfRange) {
      throw new JqError("the time is out of range");
    }
  }
}
