package io.tern.protocols.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * What somebody should hear who saves a policy: it can be read, but it allows more than most people
 * mean, or a part of it has no effect.
 */
public final class PolicyAdvice {
  /** What every request has, so that its absence is no trap. */
  private static final Set<String> ALWAYS_KNOWN =
      Set.of(
          "aws:currenttime",
          "aws:epochtime",
          "aws:principalaccount",
          "aws:requestedregion",
          "aws:resourceaccount",
          "aws:securetransport",
          "aws:sourceip",
          "aws:userid");

  private static final Set<String> SOURCES =
      Set.of("aws:sourcearn", "aws:sourceaccount", "aws:sourceorgid");

  private PolicyAdvice() {}

  /** One sentence for each trap; none for most policies. */
  public static List<String> of(PolicyDocument policy) {
    List<String> advice = new ArrayList<>(PolicyMistakes.malformed(policy));
    advice.addAll(PolicyMistakes.unknownActions(policy));
    advice.addAll(PolicyMistakes.lockouts(policy));
    for (int i = 0; i < policy.statements().size(); i++) {
      Statement statement = policy.statements().get(i);
      String name = policy.statementName(i);
      statement.conditions().forEach(each -> addUnknownKey(advice, name, each.key()));
      if (Principals.NOBODY.equals(statement.principals()) && !statement.allButPrincipals()) {
        advice.add(name + " names no Principal, so it applies to nobody.");
      } else if (statement.allows()) {
        addAbsentKeys(advice, name, statement);
        addOpenServices(advice, name, statement);
      }
    }
    return advice;
  }

  private static void addUnknownKey(List<String> advice, String name, String key) {
    List<ConditionKeys.Support> declared = ConditionKeys.declarations(key);
    if (declared.equals(List.of(ConditionKeys.Support.UNSUPPORTED))) {
      advice.add(
          name
              + " compares "
              + key
              + ", which Tern does not support. Where a request may have it, the condition holds in a Deny and fails in an Allow.");
    } else if (declared.isEmpty() && key.startsWith("aws:")) {
      advice.add(name + " compares " + key + ", which no request has. Check its spelling.");
    }
  }

  private static void addAbsentKeys(List<String> advice, String name, Statement statement) {
    for (Condition condition : statement.conditions()) {
      boolean isTrap =
          condition.each() == Condition.Each.ALL
              || (condition.each() == Condition.Each.ONE && condition.negated());
      if (isTrap && !condition.ifExists() && !isSurelyKnown(condition.key(), statement)) {
        advice.add(
            name
                + " also allows requests that do not have "
                + condition.key()
                + ": add the condition \"Null\": {\""
                + condition.key()
                + "\": \"false\"} if they should not pass.");
      }
    }
  }

  private static boolean isSurelyKnown(String key, Statement statement) {
    return ALWAYS_KNOWN.contains(key)
        || statement.conditions().stream()
            .anyMatch(each -> each.operator() == Operator.NULL && each.key().equals(key));
  }

  private static void addOpenServices(List<String> advice, String name, Statement statement) {
    Principals principals = statement.principals();
    boolean hasSource =
        statement.conditions().stream().anyMatch(each -> SOURCES.contains(each.key()));
    if (principals != null && !principals.services().isEmpty() && !hasSource) {
      advice.add(
          name
              + " allows "
              + String.join(", ", principals.services().stream().sorted().toList())
              + " to act for anybody's resources: add a condition on aws:SourceArn or"
              + " aws:SourceAccount.");
    }
  }
}
