package io.tern.node.jq;

import static io.tern.node.jq.Values.string;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The matches of a regular expression in a string, and the built-in functions that use them. */
final class RegexFunctions {
  private static final Pattern SIGNATURES =
      Pattern.compile("(test|match|capture|scan|splits|g?sub)/\\d|split/2");

  private final int[] text;
  private final List<String> groupNames;
  private final List<int[]> matches;
  private final Budget budget;

  private RegexFunctions(
      JsonNode input, JsonNode pattern, JsonNode flags, boolean all, Budget budget) {
    String letters = flags.isNull() ? "" : string(flags, budget);
    Regex regex = compile(string(pattern, budget), letters, budget);
    this.text = string(input, budget).codePoints().toArray();
    this.groupNames = regex.groupNames();
    this.matches = regex.matches(text, all || letters.contains("g"), budget);
    this.budget = budget;
  }

  private static Regex compile(String pattern, String flags, Budget budget) {
    if (!flags.chars().allMatch(letter -> letter == 'g' || letter == 'i')) {
      throw new JqError("only the flags g and i are supported");
    }
    return RegexParser.parse(pattern, flags.contains("i"), budget);
  }

  /** What is wrong with the literal pattern or flags in a call of a built-in function. */
  static Optional<String> problem(String signature, List<Filter> arguments) {
    try {
      if (SIGNATURES.matcher(signature).matches()) {
        var _ =
            compile(
                literal(arguments, 0),
                literal(arguments, signature.contains("sub") ? 2 : 1),
                new Budget(JqQuery.MOST_STEPS));
      }
      return Optional.empty();
    } catch (JqError unsupported) {
      return Optional.ofNullable(unsupported.getMessage());
    }
  }

  private static String literal(List<Filter> arguments, int index) {
    return index < arguments.size()
            && arguments.get(index) instanceof Filters.Constant(JsonNode value)
        ? value.asText()
        : "";
  }

  static void addTo(Builtins builtins) {
    builtins.addWithValues(
        "match/2",
        (input, values, budget, output) -> {
          RegexFunctions found =
              new RegexFunctions(input, values.get(0), values.get(1), false, budget);
          found.matches.forEach(match -> output.accept(found.describe(match)));
        });
    builtins.addWithValues(
        "split/2",
        (input, values, budget, output) ->
            output.accept(
                new RegexFunctions(input, values.get(0), values.get(1), true, budget).between()));
    builtins.add(
        "sub/3",
        (input, arguments, scope, output) -> {
          Filters.Combination substitution =
              (pattern, flags, budget) ->
                  new RegexFunctions(input, pattern, flags, false, budget)
                      .replaced(arguments.get(1), scope);
          Filters.pairs(arguments.get(0), arguments.get(2), substitution).run(input, scope, output);
        });
  }

  private JsonNode describe(int[] match) {
    ObjectNode whole = describe(match, 0);
    ArrayNode captures = whole.putArray("captures");
    for (int group = 1; group <= groupNames.size(); group++) {
      String name = groupNames.get(group - 1);
      captures.add(describe(match, group).put("name", name.isEmpty() ? null : name));
    }
    return whole;
  }

  private ObjectNode describe(int[] match, int group) {
    budget.spend(16);
    return Json.object()
        .put("offset", match[2 * group])
        .put("length", match[2 * group + 1] - match[2 * group])
        .put("string", part(match[2 * group], match[2 * group + 1]));
  }

  private ArrayNode between() {
    ArrayNode parts = Json.array();
    int from = 0;
    for (int[] match : matches) {
      parts.add(part(from, match[0]));
      from = match[1];
    }
    return parts.add(part(from, text.length));
  }

  /** The replacement's input is an object of the named groups. */
  private JsonNode replaced(Filter replacement, Scope scope) {
    ArrayNode kept = between();
    StringBuilder result = new StringBuilder(kept.get(0).textValue());
    for (int i = 0; i < matches.size(); i++) {
      int[] match = matches.get(i);
      ObjectNode named = Json.object();
      for (int group = 1; group <= groupNames.size(); group++) {
        named.put(groupNames.get(group - 1), part(match[2 * group], match[2 * group + 1]));
      }
      List<JsonNode> outputs = replacement.all(named.without(""), scope);
      if (outputs.size() != 1) {
        throw new JqError("a replacement must have exactly one output");
      }
      result.append(string(outputs.getFirst(), budget)).append(kept.get(i + 1).textValue());
    }
    return Values.of(result.toString());
  }

  private @Nullable String part(int from, int to) {
    budget.spendOnText(to - from);
    return from < 0 ? null : new String(text, from, to - from);
  }
}
