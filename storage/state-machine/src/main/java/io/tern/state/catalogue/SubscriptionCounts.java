package io.tern.state.catalogue;

import io.tern.state.limits.SubscriptionAttributes;

/**
 * How many subscriptions a topic or an account has; deleted ones do not count. Rules compare it
 * with limits.
 *
 * @param filtered those with a filter policy, confirmed or not
 * @param listed the confirmed ones that are in subscriber lists
 */
public record SubscriptionCounts(int confirmed, int pending, int filtered, int listed) {
  static final SubscriptionCounts NONE = new SubscriptionCounts(0, 0, 0, 0);

  /** Confirmed and pending ones. */
  public int all() {
    return confirmed + pending;
  }

  /** With that subscription counted once more, or once less. */
  SubscriptionCounts plus(SubscriptionDefinition subscription, int by) {
    if (SubscriberLists.isList(subscription)) {
      int members = by * SubscriberLists.size(subscription);
      return new SubscriptionCounts(
          confirmed + members,
          pending,
          filtered + by * SubscriberLists.filtered(subscription),
          listed + members);
    }
    int filter = SubscriptionAttributes.hasFilterPolicy(subscription.attributes()) ? by : 0;
    return switch (subscription.state()) {
      case CONFIRMED -> new SubscriptionCounts(confirmed + by, pending, filtered + filter, listed);
      case PENDING -> new SubscriptionCounts(confirmed, pending + by, filtered + filter, listed);
      case DELETED -> this;
    };
  }
}
