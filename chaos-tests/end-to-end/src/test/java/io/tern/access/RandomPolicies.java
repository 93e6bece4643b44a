package io.tern.access;

import io.tern.protocols.policy.Principal;
import io.tern.state.Arn;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Makes questions and policies that have something to do with each other. What is left out, because
 * the judge is known to be wrong there or does not know it, stands beside its place.
 */
final class RandomPolicies {
  static final String A = "000000000000";
  static final String B = "111111111111";
  private static final String QUEUES = "arn:aws:sqs:us-east-1:" + A + ":";

  // Left out: the root of an account, whose rights the judge does not know.
  private static final List<Principal> PRINCIPALS =
      List.of(
          new Principal.User(A, "/", "ann", "AIDAANN"),
          new Principal.User(A, "/", "ann", "AIDAANN"),
          new Principal.User(B, "/team/", "bob", "AIDABOB"),
          new Principal.Session(A, "/", "w", "AROAW", "s"),
          new Principal.Session(B, "/", "x", "AROAX", "t"),
          new Principal.Service("sns.amazonaws.com"),
          new Principal.Anonymous());

  // Left out: what only the owner's account may do, which the judge does not know.
  private static final List<String> ACTIONS =
      List.of(
          "sqs:SendMessage",
          "sqs:SendMessage",
          "sqs:ReceiveMessage",
          "sqs:DeleteMessage",
          "sqs:PurgeQueue",
          "sqs:GetQueueAttributes");
  private static final List<String> ACTION_PATTERNS =
      List.of(
          "sqs:SendMessage",
          "SQS:sendmessage",
          "sqs:Send*",
          "sqs:*",
          "*",
          "sqs:?eceiveMessage",
          "sqs:*Message",
          "sqs:*e*e*",
          "sns:*",
          "sqs:SendMessageBatch");
  private static final List<String> RESOURCES =
      List.of(QUEUES + "orders", QUEUES + "orders", QUEUES + "Orders", QUEUES + "ann-jobs");

  // Left out: variables, which the judge cuts at their own colon. Conditions have them.
  private static final List<String> RESOURCE_PATTERNS =
      List.of(
          "*",
          "*",
          QUEUES + "orders",
          QUEUES + "*",
          "arn:aws:sqs:*:*:ord*",
          "arn:aws:sqs:*:" + A + ":?rders",
          "arn:aws:sqs:us-????-1:*:*r*s",
          "arn:aws:sqs:eu-*:*:*",
          "arn:aws:sqs",
          "arn:aws:sqs:*",
          "arn:aws:sqs:us-east-1",
          "arn:aws:sns:*:*:*",
          "arn:aws:sqs:*:*:*-jobs");

  private final Random random;
  private final RandomConditions conditions;

  RandomPolicies(long seed) {
    this.random = new Random(seed);
    this.conditions = new RandomConditions(random);
  }

  PolicyCase next() {
    Principal principal = one(PRINCIPALS);
    boolean isPerson =
        !principal.account().isEmpty() && !(principal instanceof Principal.Anonymous);
    List<Map<String, Object>> identity = new ArrayList<>();
    for (int i = isPerson ? random.nextInt(3) : 0; i > 0; i--) {
      identity.add(policy(null));
    }
    boolean isSession = principal instanceof Principal.Session && random.nextInt(3) == 0;
    Whom whom = new Whom(principal, isSession);
    return new PolicyCase(
        principal,
        one(ACTIONS),
        one(RESOURCES),
        A,
        conditions.facts(),
        identity,
        isPerson && random.nextInt(4) == 0 ? policy(null) : null,
        isSession ? policy(null) : null,
        random.nextInt(3) == 0 ? null : policy(whom));
  }

  /**
   * Whom a policy of a queue may name.
   *
   * @param isLimited whether there is a policy of the session. The judge lets it limit grants to
   *     everyone and to the session itself as well, which AWS does not: these are left out then
   */
  private record Whom(Principal principal, boolean isLimited) {
    List<Object> choices() {
      List<Object> choices = new ArrayList<>();
      choices.add(Map.of("AWS", A));
      choices.add(Map.of("AWS", Arn.ofAccount(B)));
      choices.add(Map.of("AWS", List.of("arn:aws:iam::" + A + ":user/eve", B)));
      choices.add(Map.of("Service", "sns.amazonaws.com"));
      if (principal instanceof Principal.Session) {
        choices.add(Map.of("AWS", principal.namedArn()));
      }
      if (!isLimited) {
        choices.add("*");
        choices.add(Map.of("AWS", "*"));
        if (principal instanceof Principal.User || principal instanceof Principal.Session) {
          choices.add(Map.of("AWS", List.of(A, principal.arn())));
        }
      }
      return choices;
    }

    /** All that the principal belongs to: of less the judge does not know what AWS says. */
    Object all() {
      return principal instanceof Principal.User || principal instanceof Principal.Session
          ? Map.of(
              "AWS",
              List.of(Arn.ofAccount(principal.account()), principal.namedArn(), principal.arn()))
          : Map.of("AWS", "arn:aws:iam::" + A + ":user/eve");
    }
  }

  private Map<String, Object> policy(@Nullable Whom whom) {
    List<Map<String, Object>> statements = new ArrayList<>();
    for (int i = 1 + random.nextInt(3); i > 0; i--) {
      statements.add(statement(whom));
    }
    return new TreeMap<>(Map.of("Version", "2012-10-17", "Statement", statements));
  }

  private Map<String, Object> statement(@Nullable Whom whom) {
    Map<String, Object> statement = new LinkedHashMap<>();
    boolean allows = random.nextInt(4) > 0;
    statement.put("Effect", allows ? "Allow" : "Deny");
    if (whom != null) {
      boolean isNot = !allows && random.nextInt(3) == 0;
      statement.put(isNot ? "NotPrincipal" : "Principal", isNot ? whom.all() : one(whom.choices()));
    }
    statement.put(random.nextInt(6) == 0 ? "NotAction" : "Action", some(ACTION_PATTERNS));
    statement.put(random.nextInt(6) == 0 ? "NotResource" : "Resource", some(RESOURCE_PATTERNS));
    Map<String, Map<String, Object>> wanted = conditions.next(allows);
    if (!wanted.isEmpty()) {
      statement.put("Condition", wanted);
    }
    return statement;
  }

  private Object some(List<String> values) {
    return random.nextBoolean() ? one(values) : List.of(one(values), one(values));
  }

  private <T> T one(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
