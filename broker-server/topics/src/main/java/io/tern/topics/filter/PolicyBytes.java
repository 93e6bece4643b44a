package io.tern.topics.filter;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/** Estimates the heap that a parsed policy takes, with its part of an index while that is built. */
final class PolicyBytes {
  private static final long RULE = 300;
  private static final long TEST_OF_RULE = 32;
  private static final long TEST = 500;
  private static final long VALUE = 160;
  private static final long ANY_CASE_LETTER = 128;

  private PolicyBytes() {}

  static long of(FilterPolicy policy) {
    long bytes = 3L * policy.text().length();
    // The branches of $or share their tests.
    Set<FieldTest> tests = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Rule rule : policy.rules()) {
      bytes += RULE + TEST_OF_RULE * rule.tests().size();
      tests.addAll(rule.tests());
    }
    for (FieldTest test : tests) {
      bytes += TEST + 2L * test.path().length() + ofAll(test.patterns());
    }
    return bytes;
  }

  private static long ofAll(List<Pattern> patterns) {
    return patterns.stream().mapToLong(pattern -> VALUE + ofParts(pattern)).sum();
  }

  private static long ofParts(Pattern pattern) {
    return switch (pattern) {
      case Pattern.AnyCaseEqual(AnyCase text) -> ANY_CASE_LETTER * text.letters().size();
      case Pattern.AnyCasePrefix(AnyCase text) -> ANY_CASE_LETTER * text.letters().size();
      case Pattern.AnyCaseSuffix(AnyCase text) -> ANY_CASE_LETTER * text.letters().size();
      case Pattern.Wildcard(List<String> parts) -> VALUE * parts.size();
      case Pattern.NoneEqual(Set<Value> excluded) -> VALUE * excluded.size();
      case Pattern.NoneOf(List<Pattern> excluded) -> ofAll(excluded);
      case Pattern.SameAddress _,
          Pattern.Network _,
          Pattern.Range _,
          Pattern.Prefix _,
          Pattern.Suffix _ ->
          VALUE;
      case Pattern.Equal _, Pattern.Present _ -> 0;
    };
  }
}
