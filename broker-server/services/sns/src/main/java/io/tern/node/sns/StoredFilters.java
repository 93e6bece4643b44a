package io.tern.node.sns;

import io.tern.node.memory.BoundedMaps;
import io.tern.state.SubscriptionId;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.limits.SubscriptionAttributes;
import io.tern.state.limits.TopologyLimits;
import io.tern.topics.filter.FilterDescription;
import io.tern.topics.filter.FilterPolicy;
import io.tern.topics.policy.AttributeCall;
import java.util.Map;
import java.util.Optional;

/** The filters of subscriptions in words, kept because a viewer asks for the same ones again. */
final class StoredFilters {
  private record Revision(SubscriptionId subscription, long revision) {}

  private final Map<Revision, String> known = BoundedMaps.of(TopologyLimits.WORDED_FILTERS);

  /** Empty for a subscription that gets everything. */
  String words(SubscriptionDefinition subscription) {
    if (!SubscriptionAttributes.hasFilterPolicy(subscription.attributes())) {
      return "";
    }
    return known.computeIfAbsent(
        new Revision(subscription.subscription(), subscription.revision()),
        _ -> policy(subscription).map(FilterDescription::of).orElse(""));
  }

  static Optional<FilterPolicy> policy(SubscriptionDefinition subscription) {
    return FilterChecks.parse(AttributeCall.SET, subscription.attributes());
  }
}
