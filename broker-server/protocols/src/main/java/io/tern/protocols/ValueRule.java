package io.tern.protocols;

import com.google.protobuf.ByteString;
import io.tern.proto.wire.Constraint;
import io.tern.state.limits.TextLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The bounds, pattern and choices of one {@code wire.constraint}, for {@link RequestConstraints}.
 */
public final class ValueRule {
  private final Constraint constraint;
  private final long min;
  private final long max;
  private final @Nullable Pattern pattern;
  private final List<String> choices;

  ValueRule(Constraint constraint) {
    this.constraint = constraint;
    this.min = constraint.hasMin() ? constraint.getMin() : Long.MIN_VALUE;
    this.max = constraint.hasMax() ? constraint.getMax() : Long.MAX_VALUE;
    this.pattern = constraint.getPattern().isEmpty() ? null : compile(constraint.getPattern());
    this.choices = List.copyOf(constraint.getOneOfList());
  }

  /**
   * The patterns of ARNs have up to three ".*", and backtracking multiplies their costs. What
   * stands between two of them has a fixed length, so its first occurrence is as good as any, and
   * the search need never return to it.
   */
  public static Pattern compile(String pattern) {
    // A region of Tern can have any name, such as "local".
    String[] parts = pattern.replace("[a-z]+-[a-z]+-[\\w-]+", "[\\w-]+").split("\\.\\*", -1);
    StringBuilder bounded = new StringBuilder(parts[0]);
    for (int i = 1; i < parts.length; i++) {
      bounded.append(i == parts.length - 1 ? ".*" + parts[i] : "(?>.*?" + parts[i] + ")");
    }
    return Pattern.compile(bounded.toString());
  }

  /** What the value fails to satisfy; empty for a valid one. */
  List<String> violations(Object value) {
    long measure = measure(value);
    boolean matches = matches(value);
    boolean isChoice = choices.isEmpty() || choices.contains(value);
    if (measure >= min && measure <= max && matches && isChoice) {
      return List.of();
    }
    return demands(value instanceof Number, !matches, !isChoice, measure > max, measure < min);
  }

  /** Everything that the rule demands, which is what AWS says about elements and keys. */
  List<String> allDemands() {
    return demands(
        false, pattern != null, !choices.isEmpty(), constraint.hasMax(), constraint.hasMin());
  }

  private List<String> demands(
      boolean isNumber, boolean ofPattern, boolean ofChoice, boolean ofMax, boolean ofMin) {
    String have = isNumber ? "Member must have value " : "Member must have length ";
    List<String> demands = new ArrayList<>();
    if (ofPattern) {
      demands.add("Member must satisfy regular expression pattern: " + constraint.getPattern());
    }
    if (ofChoice) {
      demands.add("Member must satisfy enum value set: " + choices);
    }
    if (ofMax) {
      demands.add(have + "less than or equal to " + max);
    }
    if (ofMin) {
      demands.add(have + "greater than or equal to " + min);
    }
    return demands;
  }

  private long measure(Object value) {
    return switch (value) {
      case String text -> text.codePointCount(0, text.length());
      case ByteString blob -> blob.size();
      case Number number -> number.longValue();
      case List<?> list -> list.size();
      default -> 0;
    };
  }

  /** A text that is too long anyway, and too long to be quoted, is not searched. */
  boolean matches(Object value) {
    return pattern == null
        || !(value instanceof String text)
        || (text.length() > TextLimits.ERROR_CHARACTERS && measure(text) > max)
        || pattern.matcher(text).matches();
  }
}
