package io.tern.state.catalogue;

import io.tern.state.Change;
import io.tern.state.Decision;
import io.tern.state.RecipientChange;
import io.tern.state.SubscriptionId;
import io.tern.state.TopicDefinitionChange;
import io.tern.state.limits.BroadcastLimits;
import io.tern.state.limits.Limits;
import io.tern.state.limits.SubscriptionAttributes;
import io.tern.state.limits.TopicAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides how subscriptions join and leave subscriber lists; called by {@link SubscriptionRules}.
 */
final class ListRules {
  private ListRules() {}

  /** The number of a new subscription, which says whether it will join a list. */
  static SubscriptionId nextId(
      CatalogueView state,
      TopicDefinition topic,
      String protocol,
      SortedMap<String, String> attributes) {
    // A list takes as much memory as two subscriptions.
    int few =
        state.topics().subscriptions() < BroadcastLimits.CROWDED_CATALOGUE
            ? BroadcastLimits.SMALL_TOPIC
            : 2;
    boolean joins =
        state.rules().hasSubscriberLists()
            && SubscriberLists.takes(protocol)
            && !SubscriptionAttributes.hasFilterPolicy(attributes)
            && !TopicAttributes.isFifo(topic.attributes())
            && !DirectMessages.isTheirs(topic.name())
            && state.topics().counts(topic.topic()).all() >= few;
    return joins ? SubscriptionId.listed(state.nextQueue()) : new SubscriptionId(state.nextQueue());
  }

  static boolean isMember(SubscriptionDefinition subscription) {
    return subscription.subscription().isListed()
        && subscription.state() == SubscriptionState.CONFIRMED;
  }

  /** The topic's partition learns the list's new version as that of its queue of broadcasts. */
  static Decision join(
      CatalogueView state,
      HandOver handOver,
      TopicDefinition topic,
      SubscriptionDefinition confirmed) {
    long version = state.nextQueue();
    List<String> names = SubscriberLists.namesFor(confirmed.protocol(), confirmed.endpoint());
    String name = state.rules().hasListsByApplication() ? names.getLast() : names.getFirst();
    SubscriptionDefinition before = listOf(state, confirmed);
    if (before != null && !before.endpoint().equals(name)) {
      before = null;
    }
    ListMember member =
        new ListMember(
            confirmed,
            before == null ? new SubscriptionId(version + 1) : before.subscription(),
            version,
            topic.name().region());
    SubscriptionDefinition list =
        SubscriberLists.broadcasts(
            member,
            name,
            version,
            SubscriberLists.count(before == null ? Map.of() : before.attributes(), confirmed, 1));
    handOver.add(new RecipientChange.MemberStored(member));
    if (before == null) {
      SubscriptionDefinition retries = SubscriberLists.retries(member, name);
      handOver.define(retries);
      handOver.installQueue(retries);
    }
    handOver.define(list);
    handOver.installQueue(list);
    if (before == null) {
      handOver.define(topic.next());
    }
    if (confirmed.subscription().counter() != version) {
      // It was pending or deleted, and so in memory.
      handOver.undefine(confirmed);
    }
    return handOver.taken(confirmed);
  }

  /** The last member takes the list along. */
  static Decision leave(
      CatalogueView state,
      TopicDefinition topic,
      SubscriptionDefinition subscription,
      boolean isRestorable) {
    HandOver handOver = new HandOver(state, topic);
    ListMember member = state.topics().rows().member(subscription.subscription()).orElseThrow();
    SubscriptionDefinition list = Objects.requireNonNull(listOf(state, subscription));
    SubscriptionDefinition deleted = subscription.deleted(state.clock().queueMillis());
    handOver.add(new RecipientChange.MemberRemoved(member));
    if (isRestorable
        && state.topics().subscriptions(topic.topic()).size() < Limits.TOPIC_SUBSCRIPTIONS) {
      handOver.define(deleted);
    }
    if (SubscriberLists.size(list) > 1) {
      handOver.define(
          SubscriberLists.broadcasts(
              member,
              list.endpoint(),
              list.revision(),
              SubscriberLists.count(list.attributes(), subscription, -1)));
    } else {
      List<SubscriptionDefinition> standIns =
          List.of(list, SubscriberLists.retries(member, list.endpoint()));
      standIns.forEach(handOver::undefine);
      handOver.define(topic.next());
      standIns.forEach(handOver::removeQueue);
    }
    return handOver.taken(deleted);
  }

  /** Gives a member other attributes. */
  static Decision change(CatalogueView state, TopicDefinition topic, SubscriptionDefinition next) {
    HandOver handOver = new HandOver(state, topic);
    ListMember member = state.topics().rows().member(next.subscription()).orElseThrow();
    SubscriptionDefinition list = Objects.requireNonNull(listOf(state, next));
    handOver.add(
        new RecipientChange.MemberStored(
            new ListMember(next, member.list(), member.sinceVersion(), member.region())));
    Map<String, String> others = SubscriberLists.count(list.attributes(), member.definition(), -1);
    handOver.define(
        SubscriberLists.broadcasts(
            member, list.endpoint(), list.revision(), SubscriberLists.count(others, next, 1)));
    return handOver.taken(next);
  }

  /** Whether {@link #tick} has work. */
  static boolean hasWork(CatalogueView state) {
    return state.rules().hasSubscriberLists()
        && (state.topics().hasDeletedLists() || !state.topics().endpointsInMemory(1).isEmpty());
  }

  /** Frees rows of deleted lists, and moves the endpoints of an earlier level to rows. */
  static List<Change> tick(CatalogueView state) {
    List<Change> changes = new ArrayList<>();
    if (hasWork(state)) {
      if (state.topics().hasDeletedLists()) {
        changes.add(new RecipientChange.ListRowsFreed());
      }
      state
          .topics()
          .endpointsInMemory(BroadcastLimits.TICK_ROWS)
          .forEach(endpoint -> changes.addAll(stored(endpoint)));
    }
    return changes;
  }

  /** An endpoint goes to the rows, and leaves the memory if it was there. */
  static List<Change> stored(ResourceDefinition endpoint) {
    return List.of(
        new RecipientChange.EndpointStored(endpoint),
        new TopicDefinitionChange.ResourceUndefined(endpoint.key()));
  }

  static @Nullable SubscriptionDefinition listOf(
      CatalogueView state, SubscriptionDefinition member) {
    return state.topics().listFor(member.topic(), member.protocol(), member.endpoint());
  }
}
