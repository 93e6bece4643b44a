package io.tern.topics.filter;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Compares events with the EventBridge patterns from {@link FilterPolicy#parseEventPattern}. */
public final class EventPatterns {
  private final List<Rule> rules;
  private final ScopeIndex index;

  /** For each rule, the position of its pattern. */
  private final List<Integer> positions = new ArrayList<>();

  public EventPatterns(List<FilterPolicy> patterns) {
    Map<Long, FilterPolicy> byRule = new HashMap<>();
    for (int i = 0; i < patterns.size(); i++) {
      FilterPolicy pattern = patterns.get(i);
      positions.addAll(Collections.nCopies(pattern.rules().size(), i));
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

  /** The positions of the patterns that the event matches; empty if it cannot be compared. */
  public Optional<List<Integer>> matching(String event) {
    Set<Long> matched = new HashSet<>(index.unconditional());
    Steps steps = new Steps();
    Optional<MessageValues> values =
        MessageValues.ofDocument(event, index::wants, Precision.DOUBLE);
    values.ifPresent(known -> Matching.match(index, known, steps, matched));
    return values
        .filter(_ -> !steps.areGone())
        .map(_ ->
            matched.stream()
                .map(number -> positions.get(number.intValue()))
                .distinct()
                .sorted()
                .toList());
  }
}
