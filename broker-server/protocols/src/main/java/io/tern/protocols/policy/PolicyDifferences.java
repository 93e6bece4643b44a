package io.tern.protocols.policy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Says how a queue's or topic's policy that was written for AWS decides differently in Tern. */
public final class PolicyDifferences {
  /** The services whose work Tern does, and so the only ones that ever call. */
  private static final Pattern OWN_SERVICE =
      Pattern.compile("(sns|sqs|events|scheduler|cloudwatch|lambda|firehose)\\.amazonaws\\.com");

  private static final String ORGANIZATION =
      "which is the nodes' --organization for every account here.";

  /** Keys whose values depend on how the cluster is set up. */
  private static final Map<String, String> OF_THE_SETUP =
      Map.of(
          "aws:securetransport", "which is true only for clients that reach Tern with TLS.",
          "aws:sourceip",
              "which is the client's address as Tern sees it, and often another than AWS sees.",
          "aws:principalorgid", ORGANIZATION,
          "aws:resourceorgid", ORGANIZATION,
          "aws:sourceorgid", ORGANIZATION);

  private PolicyDifferences() {}

  /**
   * One sentence for each difference. They depend on the text alone, and so tell nothing about who
   * exists in the cluster.
   *
   * @param account that owns the queue or topic
   */
  public static List<String> of(String text, String account) {
    PolicyDocument policy;
    try {
      policy = PolicyReader.read("", text, PolicyReader.Owner.RESOURCE);
    } catch (IllegalArgumentException unreadable) {
      return List.of("Tern cannot read the policy: " + unreadable.getMessage());
    }
    return Stream.of(
            PolicyMistakes.lockouts(policy),
            PolicyMistakes.malformed(policy),
            PolicyMistakes.find(policy, PolicyDifferences::ofAbsentKeys),
            PolicyMistakes.find(policy, PolicyDifferences::ofOtherKeys),
            PolicyMistakes.find(policy, statement -> ofPrincipals(statement, account)))
        .flatMap(List::stream)
        .toList();
  }

  private static Stream<String> ofAbsentKeys(Statement statement) {
    String cause = ", because no request to Tern has ";
    return PolicyMistakes.absentKeys(statement, false)
        .map(keys -> (statement.allows() ? "allows" : "denies") + " nothing" + cause + keys + ".")
        .findFirst()
        .or(() ->
            PolicyMistakes.absentKeys(statement, true)
                .filter(_ -> statement.allows())
                .map(keys -> "allows every request that it otherwise covers" + cause + keys + ".")
                .findFirst())
        .stream();
  }

  private static Stream<String> ofOtherKeys(Statement statement) {
    return statement.conditions().stream()
        .map(Condition::key)
        .distinct()
        .flatMap(key ->
            Stream.ofNullable(
                    ConditionKeys.declarations(key)
                            .equals(List.of(ConditionKeys.Support.UNSUPPORTED))
                        ? "which Tern does not support: the condition holds in a Deny and fails in an Allow."
                        : OF_THE_SETUP.get(key))
                .map(difference -> "compares " + PolicyMistakes.quoted(key) + ", " + difference));
  }

  private static Stream<String> ofPrincipals(Statement statement, String account) {
    Principals principals = statement.principals();
    if (principals == null) {
      return Stream.empty();
    }
    return Stream.of(
            naming(
                principals.services().stream().filter(OWN_SERVICE.asMatchPredicate().negate()),
                "AWS's services do not call Tern: keep the queue at AWS, with a pull link."),
            naming(
                principals.accounts().stream().filter(other -> !other.equals(account)),
                "Only accounts that are declared in the cluster can call."),
            naming(
                principals.named().stream(),
                "The import copies no users or roles: declare them with the same ARNs."))
        .flatMap(Optional::stream);
  }

  private static Optional<String> naming(Stream<String> names, String difference) {
    return names
        .sorted()
        .map(PolicyMistakes::quoted)
        .reduce((some, next) -> some + ", " + next)
        .map(all -> "names " + all + ". " + difference);
  }
}
