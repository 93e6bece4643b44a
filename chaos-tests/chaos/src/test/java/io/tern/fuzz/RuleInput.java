package io.tern.fuzz;

import io.tern.node.events.EventPath;
import io.tern.node.events.InputTemplate;
import io.tern.node.targets.RawJson;
import io.tern.node.timers.Recurrence;
import io.tern.protocols.TernException;
import java.time.ZoneId;
import java.util.Optional;

/** The input as a schedule expression, and its lines as a template, a path and an event. */
final class RuleInput {
  private static final long START_MILLIS = 1_800_000_000_000L;

  private RuleInput() {}

  static void readExpression(String text) {
    Recurrence.parse(
            text.substring(0, Math.min(text.length(), 256)).strip(), ZoneId.of("Europe/Berlin"))
        .ifPresent(times ->
            times
                .first(START_MILLIS)
                .ifPresent(first ->
                    require(
                        times.next(first, first).orElse(Long.MAX_VALUE) > first,
                        "the next time is not later")));
  }

  static void readTemplate(String text) {
    String[] lines = (text + "\n\n").split("\n", 3);
    InputTemplate template = new InputTemplate(lines[0]);
    Optional<String> value =
        EventPath.parse(lines[1])
            .filter(_ -> RawJson.isObject(lines[2]))
            .flatMap(path -> path.select(RawJson.compact(lines[2])));
    require(RawJson.count(value.orElse("0")) == 1, "the path has not selected one value");
    try {
      require(
          !template.isValid()
              || !value.orElse("\"").startsWith("\"")
              || RawJson.count(template.render(_ -> value)) > 0,
          "a text has broken the template");
    } catch (TernException _) {
      // The result is too large.
    }
  }

  private static void require(boolean holds, String problem) {
    if (!holds) {
      throw new AssertionError(problem);
    }
  }
}
