package io.tern.topics.filter;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A valid filter policy of a subscription, ready for {@link TopicFilter}. Its text is compact and
 * is what callers are shown; parsing that text gives an equal policy.
 */
public final class FilterPolicy implements ParsedPolicy {

  /** What differs between the policies of SNS and the patterns of EventBridge. */
  private record Dialect(
      Function<Json.Members, Optional<String>> size,
      Function<Json.Members, Optional<String>> wildcards,
      Precision precision) {}

  private static final Dialect SNS =
      new Dialect(PolicySize::problem, WildcardPoints::problem, Precision.FIVE_DECIMALS);

  /** Stored patterns may have any wildcards that SNS allows. */
  private static final Dialect EVENTS =
      new Dialect(
          PolicySize::problemOfPattern,
          tree -> WildcardPoints.problem(tree).flatMap(_ -> WildcardComplexity.problem(tree)),
          Precision.DOUBLE);

  private final FilterScope scope;
  private final String text;
  private final List<Rule> rules;

  private FilterPolicy(FilterScope scope, String text, List<Rule> rules) {
    this.scope = scope;
    this.text = text;
    this.rules = rules;
  }

  public FilterScope scope() {
    return scope;
  }

  public String text() {
    return text;
  }

  /** An estimate, which includes its part of an index. */
  public long heapBytes() {
    return PolicyBytes.of(this);
  }

  /** A message matches if it satisfies one of them. */
  List<Rule> rules() {
    return rules;
  }

  /** The text must not be empty: callers remove the policy with an empty one. */
  public static ParsedPolicy parse(String text, FilterScope scope) {
    return parse(text, scope, SNS);
  }

  /** An EventBridge pattern: a policy on the body, for {@link EventPatterns}. */
  public static ParsedPolicy parseEventPattern(String text) {
    return parse(text, FilterScope.MESSAGE_BODY, EVENTS);
  }

  /**
   * The strings that this pattern accepts at a path, or an empty list if it does not name the path.
   * Absent if they cannot be listed, as with a prefix, or a branch of $or that accepts any value.
   */
  public Optional<List<String>> literals(String path) {
    Set<String> literals = new LinkedHashSet<>();
    boolean acceptsAny = false;
    for (Rule rule : rules) {
      List<FieldTest> tests =
          rule.tests().stream().filter(test -> test.path().equals(path)).toList();
      acceptsAny |= tests.isEmpty();
      for (FieldTest test : tests) {
        if (test.absent()) {
          return Optional.empty();
        }
        for (Pattern pattern : test.patterns()) {
          if (!(pattern instanceof Pattern.Equal(Value.Text(String literal)))) {
            return Optional.empty();
          }
          literals.add(literal);
        }
      }
    }
    return acceptsAny && !literals.isEmpty()
        ? Optional.empty()
        : Optional.of(List.copyOf(literals));
  }

  FilterPolicy only(Rule rule) {
    return new FilterPolicy(scope, text, List.of(rule));
  }

  private static ParsedPolicy parse(String text, FilterScope scope, Dialect dialect) {
    Optional<String> tooLong = PolicySize.problem(text);
    if (tooLong.isPresent()) {
      return new PolicyRefusal.Malformed(tooLong.get());
    }
    Json tree;
    try {
      tree = JsonTree.readPolicy(text);
    } catch (JsonProcessingException e) {
      return new PolicyRefusal.Malformed("failed to parse JSON. " + PolicyGrammar.textOf(e));
    }
    return tree instanceof Json.Members members
        ? check(members, scope, dialect)
        : new PolicyRefusal.Malformed(PolicyGrammar.problem(tree).orElseThrow());
  }

  private static ParsedPolicy check(Json.Members tree, FilterScope scope, Dialect dialect) {
    if (scope == FilterScope.MESSAGE_ATTRIBUTES && PolicySize.isNested(tree)) {
      return nested(tree);
    }
    String text = JsonTree.write(tree);
    if (tree.byName().isEmpty()) {
      return new FilterPolicy(scope, text, List.of(new Rule(List.of())));
    }
    Optional<String> problem =
        dialect
            .size()
            .apply(tree)
            .or(() -> PolicyGrammar.problem(tree))
            .or(() -> dialect.wildcards().apply(tree));
    if (problem.isPresent()) {
      return new PolicyRefusal.Malformed(problem.get());
    }
    try {
      return new FilterPolicy(scope, text, RuleReader.read(tree, dialect.precision()));
    } catch (PolicyException e) {
      return new PolicyRefusal.Malformed(e.text());
    }
  }

  /** A mistake that no scope allows is told first, as AWS does it; large ones are not read. */
  private static PolicyRefusal nested(Json.Members tree) {
    return PolicySize.problem(tree).isPresent()
        ? new PolicyRefusal.Nested()
        : PolicyGrammar.problem(tree)
            .<PolicyRefusal>map(PolicyRefusal.Malformed::new)
            .orElseGet(PolicyRefusal.Nested::new);
  }
}
