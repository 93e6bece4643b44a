package io.tern.node.jq;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What each construct of the language does. The parser builds a query of these. */
final class Filters {
  static final Filter IDENTITY = (input, _, output) -> output.accept(input);
  static final Filter EMPTY = (_, _, _) -> {};
  static final Filter NULL = constant(NullNode.getInstance());
  static final Filter ITEMS =
      (input, scope, output) -> Values.items(input, scope.budget()).forEach(output);

  /** Computes one value of two. */
  @FunctionalInterface
  interface Combination {
    JsonNode of(JsonNode left, JsonNode right, Budget budget);
  }

  private Filters() {}

  static Filter constant(JsonNode value) {
    return new Constant(value);
  }

  /** A literal, whose value the parser can check. */
  record Constant(JsonNode value) implements Filter {
    @Override
    public void evaluate(JsonNode input, Scope scope, Consumer<JsonNode> output) {
      output.accept(value);
    }
  }

  static Filter pipe(Filter first, Filter second) {
    return (input, scope, output) ->
        first.run(input, scope, value -> second.run(value, scope, output));
  }

  static Filter sequence(List<Filter> filters) {
    return (input, scope, output) -> filters.forEach(each -> each.run(input, scope, output));
  }

  /** Every pair of outputs; the left one changes faster. */
  static Filter pairs(Filter left, Filter right, Combination combination) {
    return (input, scope, output) ->
        right.run(
            input,
            scope,
            second ->
                left.run(
                    input,
                    scope,
                    first -> output.accept(combination.of(first, second, scope.budget()))));
  }

  static Filter binary(String operator, Filter left, Filter right) {
    Filter yes = constant(BooleanNode.TRUE);
    Filter no = constant(BooleanNode.FALSE);
    return switch (operator) {
      case "//" -> alternative(left, right);
      case "or" -> choice(left, yes, choice(right, yes, no));
      case "and" -> choice(left, choice(right, yes, no), no);
      default -> pairs(left, right, (a, b, budget) -> Operators.apply(operator, a, b, budget));
    };
  }

  private static Filter alternative(Filter preferred, Filter fallback) {
    return (input, scope, output) -> {
      List<JsonNode> found = preferred.all(input, scope).stream().filter(Values::isTrue).toList();
      found.forEach(output);
      if (found.isEmpty()) {
        fallback.run(input, scope, output);
      }
    };
  }

  static Filter choice(Filter condition, Filter then, Filter otherwise) {
    return (input, scope, output) ->
        condition.run(
            input,
            scope,
            value -> (Values.isTrue(value) ? then : otherwise).run(input, scope, output));
  }

  static Filter slice(Filter target, Filter from, Filter to) {
    Filter bounds = pairs(from, to, (start, end, _) -> Values.of(List.of(start, end)));
    return pairs(
        target,
        bounds,
        (value, both, budget) -> Operators.slice(value, both.get(0), both.get(1), budget));
  }

  static Filter array(Filter items) {
    return (input, scope, output) -> output.accept(Values.of(items.all(input, scope)));
  }

  /** The objects of the first filter, each with one more member. */
  static Filter member(Filter object, Filter key, Filter value) {
    Filter entry = pairs(value, key, (content, name, _) -> Values.of(List.of(name, content)));
    return pairs(
        entry,
        object,
        (both, before, budget) -> {
          budget.spend(4L + before.size());
          return Json.object()
              .<ObjectNode>setAll((ObjectNode) before)
              .set(Values.string(both.get(0), budget), both.get(1));
        });
  }

  /** Errors of whatever consumes the outputs are not the body's, and pass. */
  static Filter attempt(Filter body, Filter handler) {
    return (input, scope, output) -> {
      boolean[] isConsuming = {false};
      try {
        body.run(
            input,
            scope,
            value -> {
              isConsuming[0] = true;
              output.accept(value);
              isConsuming[0] = false;
            });
      } catch (JqError error) {
        if (isConsuming[0] || !error.isCatchable()) {
          throw error;
        }
        scope.budget().spend(10);
        handler.run(Values.of(String.valueOf(error.getMessage())), scope, output);
      }
    };
  }

  static Filter bind(Filter source, String variable, Filter body) {
    return (input, scope, output) ->
        source.run(
            input, scope, value -> body.run(input, scope.withValue(variable, value), output));
  }

  /** {@code foreach}, or without an extraction {@code reduce}. */
  static Filter fold(
      Filter source, String variable, Filter start, Filter update, @Nullable Filter extract) {
    return (input, scope, output) ->
        start.run(
            input,
            scope,
            initial -> {
              JsonNode[] state = {initial};
              source.run(
                  input,
                  scope,
                  item -> {
                    Scope inner = scope.withValue(variable, item);
                    List<JsonNode> next = update.all(state[0], inner);
                    state[0] = next.isEmpty() ? NullNode.getInstance() : next.getLast();
                    if (extract != null) {
                      next.forEach(value -> extract.run(value, inner, output));
                    }
                  });
              if (extract == null) {
                output.accept(state[0]);
              }
            });
  }

  /** The first outputs of a filter, which then stops. */
  static void limit(
      double count, Filter filter, JsonNode input, Scope scope, Consumer<JsonNode> output) {
    JqError enough = JqError.fatal("enough outputs");
    int[] given = {0};
    try {
      filter.run(
          input,
          scope,
          value -> {
            output.accept(value);
            if (++given[0] >= count) {
              throw enough;
            }
          });
    } catch (JqError error) {
      if (!error.equals(enough)) {
        throw error;
      }
      scope.budget().spend(10);
    }
  }
}
