package io.tern.node.sns;

import io.tern.state.Arn;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.SubscriptionState;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.limits.SubscriptionAttributes;
import io.tern.topics.policy.DeliveryPolicies;
import io.tern.topics.policy.Endpoints;
import io.tern.topics.policy.SubscriptionAttributeChecks;
import io.tern.topics.policy.TopicAttributeChecks;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A subscription's attributes as callers see them. */
final class SubscriptionViews {
  private SubscriptionViews() {}

  /** All attributes; of a filter the scope is told, and only with a filter. */
  static SortedMap<String, String> view(
      TopicDefinition topic,
      SubscriptionDefinition subscription,
      String arn,
      Optional<String> replayStatus) {
    SortedMap<String, String> all = new TreeMap<>(subscription.attributes());
    all.remove(SubscriptionAttributes.BASE_URL);
    all.remove(SubscriptionAttributes.CHOSEN_ID);
    all.remove(SubscriptionAttributes.PAUSED_UNTIL);
    if (all.containsKey(SubscriptionAttributeChecks.FILTER_POLICY)) {
      all.putIfAbsent(
          SubscriptionAttributeChecks.FILTER_POLICY_SCOPE,
          SubscriptionAttributeChecks.SCOPE_ATTRIBUTES);
    } else {
      all.remove(SubscriptionAttributeChecks.FILTER_POLICY_SCOPE);
    }
    all.putIfAbsent(SubscriptionAttributeChecks.RAW_MESSAGE_DELIVERY, "false");
    String policy = all.get(SubscriptionAttributeChecks.DELIVERY_POLICY);
    if (policy != null) {
      all.put(
          "EffectiveDeliveryPolicy",
          DeliveryPolicies.effectiveOfSubscription(
              policy, topic.attributes().get(TopicAttributeChecks.DELIVERY_POLICY)));
    }
    replayStatus.ifPresent(status -> all.put("ReplayStatus", status));
    all.put("SubscriptionArn", arn);
    all.put("TopicArn", Arn.of(topic.name()));
    all.put("Owner", subscription.owner());
    all.put("Protocol", subscription.protocol());
    all.put("Endpoint", Endpoints.shown(subscription.endpoint()));
    all.put("SubscriptionPrincipal", Arn.ofAccount(subscription.owner()));
    all.put("ConfirmationWasAuthenticated", Boolean.toString(subscription.authenticated()));
    all.put(
        "PendingConfirmation", Boolean.toString(subscription.state() == SubscriptionState.PENDING));
    return all;
  }
}
