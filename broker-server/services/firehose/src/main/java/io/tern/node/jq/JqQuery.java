package io.tern.node.jq;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A compiled jq query. Every run ends, within bounded memory. Safe for any thread. */
public final class JqQuery {
  static final String NOW = "now/0";

  private static final int STEPS_PER_RUN = 20_000;
  private static final int STEPS_PER_BYTE = 4;
  static final int MOST_STEPS = 1_000_000;

  private final Filter filter;
  private final List<String> problems;

  /**
   * Compiles the query.
   *
   * @throws IllegalArgumentException if it is invalid, or uses what is not supported
   */
  public JqQuery(String text) {
    Parser parser = new Parser(text, Builtins.ALL);
    this.filter = parser.query();
    this.problems = parser.problems();
  }

  /**
   * Why a part of the query can never succeed. New queries are refused for it, but stored ones keep
   * running.
   */
  public Optional<String> problem() {
    return problems.stream().findFirst();
  }

  /**
   * Runs the query, which must give one object, and returns those of its members that are strings,
   * numbers or booleans.
   *
   * @param documentBytes a larger document allows more steps
   * @param arrivalMillis the value of {@code now}, which must be the same in every retry
   * @throws JqError if the query fails or reaches a limit
   */
  public Map<String, String> keys(JsonNode document, int documentBytes, long arrivalMillis) {
    Budget budget = budget(documentBytes);
    List<JsonNode> outputs =
        filter.all(document, new Scope(budget).withValue(NOW, Values.of(arrivalMillis / 1_000.0)));
    if (outputs.size() != 1 || !outputs.getFirst().isObject()) {
      throw new JqError("the query must produce exactly one JSON object");
    }
    Map<String, String> keys = new LinkedHashMap<>();
    outputs
        .getFirst()
        .forEachEntry((name, value) -> {
          if (value.isValueNode() && !value.isNull()) {
            keys.put(name, Values.text(value, budget));
          }
        });
    return keys;
  }

  private static Budget budget(int documentBytes) {
    return new Budget(Math.min(MOST_STEPS, STEPS_PER_RUN + (long) STEPS_PER_BYTE * documentBytes));
  }
}
