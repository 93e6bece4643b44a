package io.tern.protocols.policy;

import io.tern.protocols.policy.PolicyReader.Owner;
import io.tern.state.limits.AccessLimits;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds parts of a readable policy that can never match, so that a Deny with them denies nothing,
 * or that always match, so that it locks everybody out. This is asked when a policy is saved or
 * listed; how a stored policy decides does not depend on it.
 */
public final class PolicyMistakes {
  /** So many of a kind are reported for one policy. */
  private static final int MOST = 10;

  private static final Pattern ACTION = Pattern.compile("[A-Za-z0-9*?-]+:[A-Za-z0-9*?-]+");
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{[^{}]*}");

  /** No queue, topic, stream or application has a comma, a blank or a character beyond ASCII. */
  private static final Pattern NOT_IN_A_NAME = Pattern.compile("[^!-~]|,");

  private static final Pattern OWN_ARN = Pattern.compile("arn:[^:]*:(sqs|sns|kinesis|tern):");

  /** Common in policies written for AWS, and not needed by any call here. */
  private static final Set<String> HARMLESS = Set.of("sns:receive", "sts:tagsession");

  private PolicyMistakes() {}

  /**
   * The reason to refuse a policy: it cannot be read, or it has a malformed part that the policy it
   * replaces does not have in the same statement. Programs and access files set the same policy
   * again and again, and must not start to fail.
   *
   * @param replaced empty for none
   */
  public static Optional<String> refusal(String policy, String replaced, Owner owner) {
    PolicyDocument document = PolicyReader.readStored(policy, owner);
    if (!document.isReadable()) {
      return Optional.of(document.problem());
    }
    List<String> mistakes = malformed(document);
    List<String> known =
        mistakes.isEmpty() ? List.of() : malformed(PolicyReader.readStored(replaced, owner));
    return mistakes.stream().filter(mistake -> !known.contains(mistake)).findFirst();
  }

  /** One sentence for each malformed action, resource or value. */
  static List<String> malformed(PolicyDocument policy) {
    return find(
        policy,
        statement ->
            Stream.concat(
                Stream.concat(malformedActions(statement), malformedResources(statement)),
                malformedValues(statement)));
  }

  /** One sentence for each well-formed action that matches none of Tern's. Only worth a warning. */
  static List<String> unknownActions(PolicyDocument policy) {
    return find(
        policy,
        statement ->
            statement.actionNames().stream()
                .filter(action -> ACTION.matcher(action).matches() && !Actions.anyMatches(action))
                .filter(action -> !HARMLESS.contains(action.toLowerCase(Locale.ROOT)))
                .filter(Actions::seemsMeantForTern)
                .flatMap(action -> unknown(action, statement).stream()));
  }

  /** One sentence for each Deny that spares requests by a key which none has here. */
  static List<String> lockouts(PolicyDocument policy) {
    return find(
        policy,
        statement ->
            statement.allows()
                    || !statement.conditions().stream()
                        .filter(Condition::hasAbsentKey)
                        .allMatch(Condition::holdsWithoutKey)
                ? Stream.empty()
                : absentKeys(statement, true)
                    .map(keys ->
                        "denies every request that it otherwise covers, because no request to Tern has "
                            + keys
                            + "."));
  }

  /**
   * The keys that no request has and whose conditions always have that result, as one text if any.
   */
  static Stream<String> absentKeys(Statement statement, boolean result) {
    return statement.conditions().stream()
        .filter(each -> each.hasAbsentKey() && each.holdsWithoutKey() == result)
        .map(each -> quoted(each.key()))
        .distinct()
        .reduce((some, next) -> some + " or " + next)
        .stream();
  }

  private static Optional<String> unknown(String action, Statement statement) {
    String start = "has the action " + quoted(action) + ", which matches nothing";
    Actions.Action single = Actions.deciding(action).orElse(null);
    if (single == null) {
      return Optional.of(start + "; the nearest is " + Actions.nearest(action) + ".");
    }
    boolean namesBoth =
        statement.actions().stream().anyMatch(each -> each.matches(single.lowerCase()));
    return namesBoth
        ? Optional.empty()
        : Optional.of(start + "; batch requests are authorized by " + single.name() + ".");
  }

  private static Stream<String> malformedActions(Statement statement) {
    return statement.actionNames().stream()
        .filter(action -> !ACTION.matcher(action).matches() && !Actions.anyMatches(action))
        .map(action ->
            "has the action "
                + quoted(action)
                + ", which is not of the form service:name; "
                + (action.contains(",")
                    ? "write several actions as a list."
                    : "the nearest is " + Actions.nearest(action) + "."));
  }

  private static Stream<String> malformedResources(Statement statement) {
    return statement.resources().stream()
        .map(ArnPattern::source)
        .filter(arn -> OWN_ARN.matcher(arn).lookingAt())
        .filter(arn -> NOT_IN_A_NAME.matcher(VARIABLE.matcher(arn).replaceAll("")).find())
        .map(arn ->
            "has the resource "
                + quoted(arn)
                + ", but no name contains a comma, a space or a non-ASCII character.");
  }

  private static Stream<String> malformedValues(Statement statement) {
    return statement.conditions().stream()
        .flatMap(condition ->
            condition.values().stream()
                .flatMap(value ->
                    condition.operator().expectedInsteadOf(value).stream()
                        .map(expected ->
                            "compares %s with %s, which is not %s."
                                .formatted(
                                    quoted(condition.key()), quoted(value.source()), expected))));
  }

  static List<String> find(PolicyDocument policy, Function<Statement, Stream<String>> findings) {
    return IntStream.range(0, policy.statements().size())
        .boxed()
        .flatMap(index ->
            findings
                .apply(policy.statements().get(index))
                .limit(MOST)
                .map(finding -> policy.statementName(index) + " " + finding))
        .limit(MOST)
        .toList();
  }

  /** Curly quotes and no-break spaces look like the right characters unless they are escaped. */
  static String quoted(String text) {
    StringBuilder out = new StringBuilder("'");
    text.chars()
        .limit(AccessLimits.TOLD_CHARACTERS)
        .forEach(c ->
            out.append(c >= ' ' && c <= '~' ? Character.toString(c) : "<U+%04X>".formatted(c)));
    return out.append('\'').toString();
  }
}
