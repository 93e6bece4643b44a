package io.tern.state.catalogue;

import io.tern.state.Change;
import io.tern.state.Decision;
import io.tern.state.Rejections;
import io.tern.state.TopicDefinitionChange;
import io.tern.state.limits.ErrorCode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** How many resources each account has, and the rule that keeps an account to its maximum. */
public final class AccountResources {
  /** The attribute of an account that holds its maximum. */
  public static final String MAXIMUM = "maxResources";

  /** The kinds that count besides queues, topics and subscriptions. */
  public static final List<ResourceKind> KINDS =
      List.of(ResourceKind.SERVICE_DEFINITION, ResourceKind.PLATFORM_APPLICATION);

  private final Map<String, Integer> counts = new TreeMap<>();

  public Map<String, Integer> byAccount() {
    return Collections.unmodifiableMap(counts);
  }

  /** Counts the definition once more, or once less with -1. */
  public void count(QueueDefinition queue, int by) {
    add(owner(queue), by);
  }

  public void count(TopicDefinition topic, int by) {
    add(topic.name().account(), by);
  }

  public void count(SubscriptionDefinition subscription, int by) {
    add(subscription.owner(), by);
  }

  public void count(ResourceDefinition resource, int by) {
    add(owner(resource.key()), by);
  }

  private void add(String account, int by) {
    if (!account.isEmpty() && counts.merge(account, by, Integer::sum) == 0) {
      counts.remove(account);
    }
  }

  /** Empty for what does not count. */
  private static String owner(QueueDefinition queue) {
    return DeletedQueue.isDeleted(queue) ? "" : queue.name().account();
  }

  private static String owner(ResourceKey key) {
    return KINDS.contains(key.kind()) ? key.account() : "";
  }

  /** The decision, or a refusal if it gives a new resource to an account that has its maximum. */
  Decision limited(CatalogueView state, Decision decision) {
    for (Change change : decision.changes()) {
      String account = ownerOfNew(state, change);
      ResourceDefinition declared =
          state.topics().resource(new ResourceKey(ResourceKind.ACCOUNT, "", "", account));
      String maximum = declared == null ? null : declared.attributes().get(MAXIMUM);
      if (maximum != null && counts.getOrDefault(account, 0) >= Long.parseLong(maximum)) {
        return Rejections.of(
            ErrorCode.REQUEST_THROTTLED,
            "The account " + account + " has reached its maximum of " + maximum + " resources.");
      }
    }
    return decision;
  }

  private static String ownerOfNew(CatalogueView state, Change change) {
    return switch (change) {
      case Change.QueueDefined(QueueDefinition queue) when state.queue(queue.queue()) == null ->
          owner(queue);
      case TopicDefinitionChange.TopicDefined(TopicDefinition topic)
          when state.topics().topic(topic.topic()) == null ->
          topic.name().account();
      case TopicDefinitionChange.SubscriptionDefined(SubscriptionDefinition subscription)
          when state.topics().subscription(subscription.subscription()) == null ->
          subscription.owner();
      case TopicDefinitionChange.ResourceDefined(ResourceDefinition resource)
          when state.topics().resource(resource.key()) == null ->
          owner(resource.key());
      case Change _ -> "";
    };
  }
}
