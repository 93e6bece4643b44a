package io.tern.topics.filter;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.event.ruler.Machine;
import software.amazon.event.ruler.MachineComplexityEvaluator;
import software.amazon.event.ruler.Patterns;

/** EventBridge's limit on the wildcards of a valid pattern, as event-ruler measures them. */
final class WildcardComplexity {
  private WildcardComplexity() {}

  static Optional<String> problem(Json.Members pattern) {
    return isTooComplex(pattern)
        ? Optional.of(
            "Rule is too complex - try using fewer wildcard characters or fewer repeating character sequences after a wildcard character")
        : Optional.empty();
  }

  private static boolean isTooComplex(Json.Members pattern) {
    return pattern.byName().entrySet().stream()
        .anyMatch(member ->
            switch (member.getValue()) {
              case Json.Members nested -> isTooComplex(nested);
              case Json.Elements(List<Json> branches) when member.getKey().equals(PolicySize.OR) ->
                  branches.stream()
                      .anyMatch(
                          each -> each instanceof Json.Members branch && isTooComplex(branch));
              case Json values -> exceedsLimit(wildcards(values, false).toList());
            });
  }

  private static Stream<String> wildcards(Json tree, boolean isOperand) {
    return switch (tree) {
      case Json.Members members ->
          members.byName().entrySet().stream()
              .flatMap(each -> wildcards(each.getValue(), each.getKey().equals("wildcard")));
      case Json.Elements elements ->
          elements.inOrder().stream().flatMap(each -> wildcards(each, isOperand));
      case Json.Text(String text) -> isOperand ? Stream.of(text) : Stream.empty();
      case Json.Numeral _, Json.Literal _ -> Stream.empty();
    };
  }

  /** It stops at the first value that is too much, because a complex machine is slow to build. */
  private static boolean exceedsLimit(List<String> wildcards) {
    int limit = FilterLimits.WILDCARD_COMPLEXITY;
    Machine machine = Machine.builder().build();
    for (String wildcard : wildcards) {
      if (WildcardPoints.count(wildcard) > limit) {
        return true;
      }
      machine.addPatternRule(wildcard, Map.of("key", List.of(Patterns.wildcardMatch(wildcard))));
      if (machine.evaluateComplexity(new MachineComplexityEvaluator(limit + 1)) > limit) {
        return true;
      }
    }
    return false;
  }
}
