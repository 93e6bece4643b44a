package io.tern.definitions;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.tern.proto.messaging.ReviewPolicyRequest;
import io.tern.support.rpc.Session;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Names the policies and settings of a {@link Plan} that behave differently here than at AWS. */
public final class Differences {
  private static final String NO_EFFECT = " has no effect.";
  private static final String GATEWAY =
      "Tern delivers only through a server or gateway that you configure.";

  private static final Map<String, String> OF_ATTRIBUTES =
      Map.of(
          "KmsMasterKeyId",
          " is refused unless the cluster has a master key. With one, that key encrypts the messages, and the KMS key and its policy have no effect.",
          Attributes.MANAGED_SSE,
          " is refused unless the cluster has a master key.",
          "KmsDataKeyReusePeriodSeconds",
          NO_EFFECT,
          "FifoThroughputLimit",
          NO_EFFECT,
          "TracingConfig",
          NO_EFFECT,
          "SubscriptionRoleArn",
          NO_EFFECT);

  /** What AWS reports where nobody has asked for anything. */
  private static final Set<String> DEFAULTS = Set.of("", "0", "false", "perQueue", "PassThrough");

  private record Policy(String title, String text) {}

  /** The titles of the resources to which each sentence applies. */
  private final Map<String, List<String>> found = new LinkedHashMap<>();

  private final List<Policy> policies = new ArrayList<>();

  private Differences() {}

  /** One line for each difference, with all resources that have it. It changes nothing. */
  public static List<String> of(Session session, Plan plan, Progress progress) {
    Differences all = new Differences();
    plan.queues().forEach(queue -> all.attributes(queue.title(), queue.attributes()));
    plan.topics().forEach(topic -> all.attributes(topic.title(), topic.attributes()));
    for (Plan.Subscription each : plan.subscriptions()) {
      String title = UrlQueries.hidden(each.title());
      all.attributes(title, each.attributes());
      ofProtocol(each.protocol()).ifPresent(sentence -> all.add(title, sentence));
    }
    all.review(session, progress);
    return all.found.entrySet().stream()
        .map(each -> String.join(", ", each.getValue()) + ": " + each.getKey())
        .toList();
  }

  private static Optional<String> ofProtocol(String protocol) {
    return Optional.ofNullable(
        switch (protocol) {
          case "email", "email-json", "sms", "lambda" -> GATEWAY;
          case "http", "https" ->
              "Tern signs with its own certificate, whose host the receiver must accept.";
          default -> null;
        });
  }

  private void attributes(String title, Map<String, String> attributes) {
    attributes.forEach((name, value) -> {
      if (name.equals(Attributes.POLICY) && !value.isEmpty()) {
        policies.add(new Policy(title, value));
      } else if (!DEFAULTS.contains(value)
          && (OF_ATTRIBUTES.containsKey(name) || name.matches("SQS\\w+Feedback\\w+"))) {
        add(title, name + OF_ATTRIBUTES.getOrDefault(name, NO_EFFECT));
      }
    });
  }

  /** Only the cluster knows how it evaluates a policy. */
  private void review(Session session, Progress progress) {
    Concurrently reviewing = new Concurrently(ImportLimits.CONCURRENT_STEPS, progress, "reviewed");
    reviewing.expect(policies.size());
    List<List<String>> answers =
        reviewing.results(policies, policy -> review(session, policy.text()));
    for (int i = 0; i < answers.size(); i++) {
      for (String sentence : answers.get(i)) {
        add(policies.get(i).title(), sentence);
      }
    }
  }

  private static List<String> review(Session session, String policy) {
    try {
      return session
          .messaging()
          .reviewPolicy(ReviewPolicyRequest.newBuilder().setPolicy(policy).build())
          .getDifferencesList();
    } catch (StatusRuntimeException refusal) {
      if (refusal.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
        throw refusal;
      }
      return List.of("The policy was not reviewed, because the node runs an older version.");
    }
  }

  private void add(String title, String sentence) {
    found.computeIfAbsent(sentence, _ -> new ArrayList<>()).add(title);
  }
}
