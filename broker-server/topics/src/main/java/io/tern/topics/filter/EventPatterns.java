package io.tern.topics.filter;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Compares events with the EventBridge patterns from {@link FilterPolicy#parseEventPattern}. */
public final class EventPatterns {
  private final List<Rule> rules;
  private final ScopeIndex index;

  public EventPatterns(List<FilterPolicy> patterns) {
    Map<Long, FilterPolicy> byRule = new HashMap<>();
    for (FilterPolicy pattern : patterns) {
      pattern.rules().forEach(rule -> byRule.put((long) byRule.size(), pattern.only(rule)));
    }
    this.rules = patterns.stream().flatMap(pattern -> pattern.rules().stream()).toList();
    this.index = ScopeIndex.of(byRule, FilterScope.MESSAGE_BODY);
  }

  /**
   * Whether the event matches a pattern, or is too large or too costly to be compared.
   *
   * @param isExcluded a pattern, or a branch of its $or, does not match if it names such a path
   */
  public boolean mayMatch(String event, Predicate<String> isExcluded) {
    MessageValues values = MessageValues.ofBody(event, index::wants, Precision.DOUBLE).orElse(null);
    if (values == null) {
      return true;
    }
    Set<Long> matched = new HashSet<>(index.unconditional());
    Steps steps = new Steps();
    Matching.match(index, values, steps, matched);
    return steps.areGone()
        || matched.stream()
            .map(number -> rules.get(number.intValue()))
            .anyMatch(rule -> rule.tests().stream().map(FieldTest::path).noneMatch(isExcluded));
  }
}
