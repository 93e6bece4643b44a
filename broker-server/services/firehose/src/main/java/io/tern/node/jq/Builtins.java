package io.tern.node.jq;

import static io.tern.node.jq.Values.items;
import static io.tern.node.jq.Values.number;
import static io.tern.node.jq.Values.string;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.DoubleUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The functions that a query may call. None reads the clock, the environment or other input, so a
 * query's result depends on its record alone.
 */
final class Builtins {
  /** One definition a line; each may use those before it. */
  private static final String IN_JQ =
      """
      not: if . then false else true end;
      select(f): if f then . else empty end;
      map(f): [.[] | f];
      values: select(. != null);
      strings: select(type == "string");
      numbers: select(type == "number");
      booleans: select(type == "boolean");
      arrays: select(type == "array");
      objects: select(type == "object");
      scalars: select(type != "array" and type != "object");
      error(message): message | error;
      recurse: recurse(.[]?);
      repeat(f): recurse(f);
      while(condition; f): select(condition) | recurse(f | select(condition));
      until(condition; f): recurse(select(condition | not) | f) | select(condition);
      range($end): range(0; $end);
      first: .[0];
      last: .[-1];
      first(f): limit(1; f);
      last(f): [f][-1];
      any(f): [first(.[] | select(f))] != [];
      all(f): any(f | not) | not;
      any: any(.);
      all: all(.);
      add: reduce .[] as $item (null; . + $item);
      sort: sort_by(.);
      min: sort[0];
      max: sort[-1];
      min_by(f): sort_by(f)[0];
      max_by(f): sort_by(f)[-1];
      unique: sort as $all | [range(length) | select(. == 0 or $all[.] != $all[. - 1]) | $all[.]];
      reverse: [.[length - 1 - range(length)]];
      flatten: [.[] | recurse(arrays[]) | select(type != "array")];
      keys: keys_unsorted | sort;
      in($container): . as $key | $container | has($key);
      inside($whole): . as $part | $whole | contains($part);
      getpath($path): reduce $path[] as $key (.; .[$key]);
      to_entries: [keys_unsorted[] as $key | {$key, value: .[$key]}];
      from_entries: map({(.key // .name // .Name // .Key): (if has("value") then .value else .Value end)}) | add // {};
      with_entries(f): to_entries | map(f) | from_entries;
      map_values(f): if type == "array" then map(first(f)) else with_entries({key, value: first(.value | f)}) end;
      split($separator): . / $separator;
      index($part): indices($part)[0];
      rindex($part): indices($part)[-1];
      test($regex; $flags): [match($regex; $flags)] != [];
      test($regex): test($regex; null);
      match($regex): match($regex; null);
      capture($regex; $flags): match($regex; $flags) | [.captures[] | select(.name) | {(.name): .string}] | add // {};
      capture($regex): capture($regex; null);
      scan($regex): match($regex; "g") | if .captures == [] then .string else [.captures[].string] end;
      sub($regex; f): sub($regex; f; null);
      gsub($regex; f; $flags): sub($regex; f; $flags + "g");
      gsub($regex; f): sub($regex; f; "g");
      splits($regex; $flags): split($regex; $flags)[];
      splits($regex): splits($regex; null);
      todateiso8601: strftime("%Y-%m-%dT%H:%M:%SZ");
      fromdateiso8601: strptime("%Y-%m-%dT%H:%M:%SZ") | mktime;
      todate: todateiso8601;
      fromdate: fromdateiso8601;
      localtime: gmtime;
      strflocaltime($format): strftime($format);
      IN(source; candidates): [first(select(source == candidates))] != [];
      IN(candidates): IN(.; candidates);
      unique_by(f): [group_by(f)[][0]];
      """;

  static final Map<String, Scope.Callable> ALL = new Builtins().all();

  /** A function of the input and of the values of its arguments. */
  @FunctionalInterface
  interface OfValues {
    void apply(JsonNode input, JsonNode arguments, Budget budget, Consumer<JsonNode> output);
  }

  private final Map<String, Scope.Callable> functions = new HashMap<>();

  private Builtins() {}

  private Map<String, Scope.Callable> all() {
    addControl();
    addValues();
    Strings.addTo(this);
    RegexFunctions.addTo(this);
    Dates.addTo(this);
    IN_JQ
        .lines()
        .forEach(line -> {
          Definition definition = new Parser(line, functions).definition();
          add(
              definition.signature(),
              (input, arguments, caller, output) ->
                  definition
                      .addTo(new Scope(caller.budget()))
                      .find(definition.signature())
                      .call(input, arguments, caller, output));
        });
    return Map.copyOf(functions);
  }

  void add(String signature, Scope.Callable function) {
    functions.put(signature, function);
  }

  /** A function without arguments. */
  void addPlain(String name, BiFunction<JsonNode, Budget, JsonNode> function) {
    add(name + "/0", (input, _, scope, out) -> out.accept(function.apply(input, scope.budget())));
  }

  /** A function of the input and of one value. */
  void addWithValue(String name, Filters.Combination function) {
    addWithValues(
        name + "/1",
        (input, values, budget, output) ->
            output.accept(function.of(input, values.get(0), budget)));
  }

  /** The function is called for each combination of the outputs of its arguments. */
  void addWithValues(String signature, OfValues function) {
    add(
        signature,
        (input, arguments, scope, output) -> {
          Filter tuples = Filters.constant(Json.array());
          for (Filter argument : arguments) {
            tuples =
                Filters.pairs(
                    argument,
                    tuples,
                    (value, before, budget) -> Values.of(items(before, budget)).add(value));
          }
          tuples.run(input, scope, values -> function.apply(input, values, scope.budget(), output));
        });
  }

  private void addControl() {
    add("empty/0", (_, _, _, _) -> {});
    addPlain(
        "error",
        (input, budget) -> {
          throw new JqError(Values.text(input, budget));
        });
    add(
        "limit/2",
        (input, arguments, scope, output) ->
            arguments
                .getFirst()
                .run(
                    input,
                    scope,
                    count -> {
                      if (number(count) > 0) {
                        Filters.limit(number(count), arguments.getLast(), input, scope, output);
                      }
                    }));
    addWithValues(
        "range/2",
        (_, bounds, budget, output) -> {
          for (long step = 0; number(bounds.get(0)) + step < number(bounds.get(1)); step++) {
            budget.spend(1);
            output.accept(Values.of(number(bounds.get(0)) + step));
          }
        });
    // Depth first without recursion, so that loops are not limited by the stack.
    add(
        "recurse/1",
        (input, arguments, scope, output) -> {
          Deque<JsonNode> open = new ArrayDeque<>(List.of(input));
          while (!open.isEmpty()) {
            JsonNode next = open.pop();
            output.accept(next);
            arguments.getFirst().all(next, scope).reversed().forEach(open::push);
          }
        });
  }

  private void addValues() {
    addPlain("null", (_, _) -> NullNode.getInstance());
    addPlain("true", (_, _) -> BooleanNode.TRUE);
    addPlain("false", (_, _) -> BooleanNode.FALSE);
    addPlain("type", (input, _) -> Values.of(Values.type(input)));
    addPlain("length", Builtins::length);
    addPlain("keys_unsorted", (input, budget) -> Values.of(Values.keys(input, budget)));
    addGrouping("group_by/1", groups -> groups);
    addGrouping("sort_by/1", groups -> groups.flatMap(JsonNode::valueStream));
    addPlain(
        "explode",
        (input, budget) -> {
          String text = string(input, budget);
          budget.spend(text.length());
          return Values.of(text.codePoints().mapToObj(Values::of).toList());
        });
    addWithValues(
        "pow/2",
        (_, values, _, output) ->
            output.accept(Values.of(StrictMath.pow(number(values.get(0)), number(values.get(1))))));
    addWithValue("has", Builtins::has);
    addWithValue(
        "contains",
        (whole, part, budget) -> {
          Values.require(whole.getNodeType() == part.getNodeType(), Values.type(whole), part);
          return BooleanNode.valueOf(contains(whole, part, budget));
        });
    Map.<String, DoubleUnaryOperator>of(
            "floor",
            Math::floor,
            "ceil",
            Math::ceil,
            "round",
            value -> Math.copySign(Math.floor(Math.abs(value) + 0.5), value),
            "trunc",
            value -> value < 0 ? Math.ceil(value) : Math.floor(value),
            "fabs",
            Math::abs,
            "sqrt",
            Math::sqrt,
            "log10",
            StrictMath::log10)
        .forEach(
            (name, math) -> addPlain(name, (in, _) -> Values.of(math.applyAsDouble(number(in)))));
  }

  /** A function that sorts the items of an array into groups with equal keys. */
  private void addGrouping(String signature, UnaryOperator<Stream<JsonNode>> result) {
    add(
        signature,
        (input, arguments, scope, output) -> {
          Values.require(input.isArray(), "an array", input);
          Map<JsonNode, List<JsonNode>> groups =
              new TreeMap<>((a, b) -> Values.compare(a, b, scope.budget()));
          for (JsonNode item : items(input, scope.budget())) {
            groups
                .computeIfAbsent(
                    Values.of(arguments.getFirst().all(item, scope)), _ -> new ArrayList<>())
                .add(item);
          }
          output.accept(Values.of(result.apply(groups.values().stream().map(Values::of)).toList()));
        });
  }

  private static JsonNode length(JsonNode value, Budget budget) {
    if (value.isTextual()) {
      String text = string(value, budget);
      return Values.of(text.codePointCount(0, text.length()));
    }
    return Values.of(
        value.isContainerNode() || value.isNull() ? value.size() : Math.abs(number(value)));
  }

  private static JsonNode has(JsonNode container, JsonNode key, Budget budget) {
    Values.require(container.isContainerNode() || container.isNull(), "an object", container);
    return BooleanNode.valueOf(
        container.isArray()
            ? container.has((int) number(key))
            : container.has(string(key, budget)));
  }

  private static boolean contains(JsonNode whole, JsonNode part, Budget budget) {
    budget.enter();
    try {
      if (whole.isTextual() && part.isTextual()) {
        return !Strings.find(string(whole, budget), string(part, budget), budget).isEmpty()
            || part.textValue().isEmpty();
      } else if (whole.isArray() && part.isArray()) {
        for (JsonNode wanted : part) {
          if (!containsItem(whole, wanted, budget)) {
            return false;
          }
        }
        return true;
      } else if (whole.isObject() && part.isObject()) {
        for (Map.Entry<String, JsonNode> wanted : part.properties()) {
          if (!contains(whole.path(wanted.getKey()), wanted.getValue(), budget)) {
            return false;
          }
        }
        return true;
      }
      return !whole.isMissingNode() && Values.compare(whole, part, budget) == 0;
    } finally {
      budget.leave();
    }
  }

  private static boolean containsItem(JsonNode array, JsonNode wanted, Budget budget) {
    for (JsonNode item : array) {
      if (contains(item, wanted, budget)) {
        return true;
      }
    }
    return false;
  }
}
