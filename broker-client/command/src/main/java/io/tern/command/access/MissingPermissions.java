package io.tern.command.access;

import io.tern.support.Printable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Collects from the audit log what callers lacked, and makes policies of it. Anybody can call under
 * any key id while a cluster only logs, so such calls never count for a declared user or role. For
 * {@link SuggestPolicy}.
 */
final class MissingPermissions {
  private static final String UNAUTHENTICATED = "unauthenticated-";

  /** Where the message of a line begins, as text and as JSON; later words may be a caller's. */
  private static final Pattern MESSAGE =
      Pattern.compile("\\b(?:INFO|WARN|ERROR) +\\w+ |\"formattedMessage\": ?\"");

  /** What a policy of the caller's own would allow; no name that a policy takes for a pattern. */
  private static final Pattern REFUSAL =
      Pattern.compile(
          "access=(?:would-refuse|refused)"
              + " caller=arn:[\\w-]+:\\w+::(?<account>\\d+):(?<kind>user|assumed-role)/(?<path>\\S+)"
              + " key=\\S* address=\\S* action=(?<action>\\S+)"
              + " resource=(?<resource>\\*|\\+?\\d+|arn:[\\w:/.+=,@-]+|(?<topics>arn:[\\w:-]+:\\*)) reason=IDENTITY_SILENT"
              + " authenticated=(?<authenticated>true|false)");

  /**
   * The actions whose resource is all topics of an account; others have that only if a caller says
   * so.
   */
  private static final Pattern OF_ACCOUNT =
      Pattern.compile(
          "sns:(List(Topics|Subscriptions|PlatformApplications)|\\w*(SMS|Phone|Origination)\\w*)");

  private record Caller(boolean isAuthenticated, String name, String kind, String account) {
    String policyName() {
      return isAuthenticated ? name : UNAUTHENTICATED + name;
    }

    String fullPolicyName() {
      return policyName() + "-" + kind + "-" + account;
    }
  }

  private final String only;

  /** By caller and resource, so that each statement is about one thing. */
  private final Map<Caller, Map<String, Set<String>>> missing =
      new TreeMap<>(
          Comparator.comparing(Caller::fullPolicyName).thenComparing(Caller::isAuthenticated));

  /**
   * @param only the name of the one user, role or key to look for; empty for all
   */
  MissingPermissions(String only) {
    this.only = only;
  }

  void read(String line) {
    Matcher message = MESSAGE.matcher(line);
    Matcher refusal =
        REFUSAL.matcher(message.find() ? line.substring(message.end()).replace("\\/", "/") : line);
    if (!refusal.lookingAt()
        || (refusal.group("topics") != null
            && !OF_ACCOUNT.matcher(refusal.group("action")).matches())) {
      return;
    }
    Caller caller = caller(refusal);
    // A policy cannot name a phone number.
    String resource = refusal.group("resource").contains(":") ? refusal.group("resource") : "*";
    if (only.isEmpty() || only.equals(caller.name())) {
      missing
          .computeIfAbsent(caller, _ -> new TreeMap<>())
          .computeIfAbsent(resource, _ -> new TreeSet<>())
          .add(refusal.group("action"));
    }
  }

  private static Caller caller(Matcher refusal) {
    List<String> path = List.of(refusal.group("path").split("/", -1));
    boolean isUser = refusal.group("kind").equals("user");
    String name = isUser ? path.getLast() : path.getFirst();
    boolean isAuthenticated = refusal.group("authenticated").equals("true");
    return new Caller(isAuthenticated, name, isUser ? "user" : "role", refusal.group("account"));
  }

  /** The policies by name; callers who share a name get kind and account added to it. */
  Map<String, Object> policies(Consumer<String> warnings) {
    Map<String, Long> uses =
        missing.keySet().stream()
            .collect(Collectors.groupingBy(Caller::policyName, Collectors.counting()));
    Map<String, Object> policies = new LinkedHashMap<>();
    missing.forEach((caller, permissions) -> {
      String name =
          uses.getOrDefault(caller.policyName(), 0L) > 1
              ? caller.fullPolicyName()
              : caller.policyName();
      List<Map<String, Object>> statements = statements(caller, permissions);
      warnings(caller, Printable.cell(name), permissions, !statements.isEmpty()).forEach(warnings);
      if (!statements.isEmpty()) {
        Map<String, Object> policy = new LinkedHashMap<>();
        policy.put("Version", "2012-10-17");
        policy.put("Statement", statements);
        policies.put(name, policy);
      }
    });
    return policies;
  }

  private static List<String> warnings(
      Caller caller, String policy, Map<String, Set<String>> permissions, boolean hasPolicy) {
    String administrative =
        permissions.values().stream()
            .flatMap(Set::stream)
            .filter(MissingPermissions::isAdministrative)
            .distinct()
            .collect(Collectors.joining(", "));
    List<String> warnings = new ArrayList<>();
    if (!caller.isAuthenticated() && hasPolicy) {
      warnings.add(
          policy + " is for calls without a valid signature, which anybody could have made");
    }
    if (!administrative.isEmpty()) {
      warnings.add(
          caller.isAuthenticated()
              ? policy
                  + " allows "
                  + administrative
                  + ", which is an administrative action; check that this is intended"
              : policy + " does not get " + administrative + ": the caller was not authenticated");
    }
    return warnings;
  }

  private static List<Map<String, Object>> statements(
      Caller caller, Map<String, Set<String>> permissions) {
    List<Map<String, Object>> statements = new ArrayList<>();
    permissions.forEach((resource, actions) -> {
      List<String> allowed =
          actions.stream()
              .filter(action -> caller.isAuthenticated() || !isAdministrative(action))
              .toList();
      if (!allowed.isEmpty()) {
        Map<String, Object> statement = new LinkedHashMap<>();
        statement.put("Effect", "Allow");
        statement.put("Action", allowed);
        statement.put("Resource", resource);
        statements.add(statement);
      }
    });
    return statements;
  }

  private static boolean isAdministrative(String action) {
    return action.startsWith("tern:") || action.startsWith("iam:");
  }
}
