package io.tern.protocols.policy;

import io.tern.state.Arn;
import io.tern.state.catalogue.PhoneNumbers;
import io.tern.state.limits.AccessLimits;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * One key that a statement compares. All conditions of a statement must hold, of the values of one
 * any.
 *
 * @param negated whether none of the values may fit
 * @param each how the values of a list are taken
 * @param ifExists whether a key that is absent is fine
 * @param key in lower case
 * @param isList whether the key may have several values
 * @param values as the policy writes them
 * @param test whether a value is one of those that the policy names
 */
record Condition(
    Operator operator,
    boolean negated,
    Each each,
    boolean ifExists,
    String key,
    boolean isList,
    List<PolicyText> values,
    ValueTest test) {
  private static final String IF_EXISTS = "ifexists";

  /** The keys whose values are destinations, as the caller has written them. */
  private static final Set<String> DESTINATIONS =
      Set.of("events:targetarn", "cloudwatch:alarmactions", "sns:endpoint");

  /** How many of a key's values must fit. */
  enum Each {
    /** The key has one value. */
    ONE(""),
    ALL("forallvalues:"),
    ANY("foranyvalue:");

    private final String prefix;

    Each(String prefix) {
      this.prefix = prefix;
    }
  }

  /** The condition of an operator by name; empty when there is no such operator. */
  static Optional<Condition> of(String name, String key, List<PolicyText> values) {
    String text = name.toLowerCase(Locale.ROOT);
    Each each =
        text.startsWith(Each.ALL.prefix)
            ? Each.ALL
            : text.startsWith(Each.ANY.prefix) ? Each.ANY : Each.ONE;
    text = text.substring(each.prefix.length());
    boolean ifExists = text.endsWith(IF_EXISTS);
    String bare = ifExists ? text.substring(0, text.length() - IF_EXISTS.length()) : text;
    Optional<Operator> negated = Operator.negatedBy(bare);
    String known = Question.key(key);
    return negated
        .or(() -> Operator.of(bare))
        .filter(operator -> operator != Operator.NULL || (!ifExists && each == Each.ONE))
        .map(operator ->
            new Condition(
                operator,
                negated.isPresent(),
                each,
                ifExists,
                known,
                Question.isList(known),
                values,
                operator.test(values)));
  }

  /**
   * Whether it holds.
   *
   * @param otherwise what is said of values that are unknown, or too long to be compared in no time
   */
  boolean holds(Asked asked, boolean otherwise) {
    List<String> found = asked.fact(key);
    if (found instanceof UnknownFact unknown
        && (!unknown.isPresent() || operator != Operator.NULL)) {
      return otherwise != unknown.isTrusted();
    }
    if (operator == Operator.NULL) {
      return test.fits(found.isEmpty() ? "" : found.getFirst(), asked);
    }
    if (found.isEmpty()) {
      return holdsWithoutKey();
    }
    if (each == Each.ONE && isList) {
      return false;
    }
    // One permitted source or target must not let the others of its request pass.
    if (each == Each.ONE
        && found.size() > 1
        && !otherwise
        && ConditionKeys.isMultivalued(asked.action(), key)) {
      return false;
    }
    // An Allow of all but one function must exclude it under each of its names.
    boolean ofAll = each == Each.ALL || (each == Each.ONE && negated && !otherwise);
    for (String value : found) {
      if (value.length() > AccessLimits.COMPARED_CHARACTERS) {
        return otherwise;
      }
      boolean fits =
          test.fits(value, asked)
              || (otherwise != negated
                  && (fitsByAnotherArn(value, asked) || fitsAsPhoneNumber(value, asked)));
      if (!fits && values.stream().anyMatch(text -> text.isUnknown(asked))) {
        return otherwise;
      }
      if ((fits != negated) != ofAll) {
        return !ofAll;
      }
    }
    return ofAll;
  }

  /** Whether it holds for a request that lacks the key. */
  boolean holdsWithoutKey() {
    if (operator == Operator.NULL) {
      return values.stream().anyMatch(value -> Boolean.parseBoolean(value.source()));
    }
    return switch (each) {
      case ALL -> true;
      case ANY -> ifExists;
      case ONE -> negated || ifExists;
    };
  }

  /** Whether requests to AWS can have the key, but none to Tern. */
  boolean hasAbsentKey() {
    return ConditionKeys.declarations(key).equals(List.of(ConditionKeys.Support.ABSENT));
  }

  /** A condition that excludes a phone must do so however its number is written. */
  private boolean fitsAsPhoneNumber(String value, Asked asked) {
    return DESTINATIONS.contains(key)
        && PhoneNumbers.read(value).filter(number -> test.fits(number, asked)).isPresent();
  }

  /**
   * A queue is the same in every region, and a function can be the same in every account too. So a
   * condition that excludes one must do so under each of its ARNs.
   */
  private boolean fitsByAnotherArn(String value, Asked asked) {
    Arn given = DESTINATIONS.contains(key) ? Arn.split(value).orElse(null) : null;
    if (given == null || !given.service().matches("sqs|lambda")) {
      return false;
    }
    return values.stream()
        .flatMap(text -> Arn.split(text.source()).stream())
        // Such a pattern excludes a whole region or account, and must not exclude the others.
        .filter(named -> !named.resource().matches("(function:)?\\*"))
        .map(named ->
            String.join(
                ":",
                "arn",
                named.partition(),
                given.service(),
                named.region(),
                given.service().equals("sqs") ? given.account() : named.account(),
                given.resource()))
        .distinct()
        .anyMatch(other -> test.fits(other, asked));
  }
}
