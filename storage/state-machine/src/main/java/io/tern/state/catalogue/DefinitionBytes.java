package io.tern.state.catalogue;

import io.tern.state.HeldBytes;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.SortedMap;

/**
 * What the definitions of the catalogue take of a node's memory, together. Every node has all of
 * them, in its replica and in what requests look them up in.
 */
final class DefinitionBytes {
  private final Map<DefinitionKind, Long> bytes = new EnumMap<>(DefinitionKind.class);
  private final AccountResources accounts = new AccountResources();
  private long total;

  /** The same definitions by account. */
  AccountResources accounts() {
    return accounts;
  }

  long total() {
    return total;
  }

  Map<DefinitionKind, Long> byKind() {
    return Collections.unmodifiableMap(new EnumMap<>(bytes));
  }

  /** Counts the definition once more, or once less with -1. */
  void count(QueueDefinition queue, int by) {
    accounts.count(queue, by);
    QueueLayout layout = queue.storedLayout();
    long ofLayout = layout == null ? 0 : HeldBytes.DEFINITION / 2 + HeldBytes.of(layout.reason());
    add(
        DefinitionKind.QUEUES,
        by * (of(queue.name().name(), queue.attributes()) + HeldBytes.of(queue.tags()) + ofLayout));
  }

  void count(TopicDefinition topic, int by) {
    accounts.count(topic, by);
    add(
        DefinitionKind.TOPICS,
        by * (of(topic.name().name(), topic.attributes()) + HeldBytes.of(topic.tags())));
  }

  void count(SubscriptionDefinition subscription, int by) {
    accounts.count(subscription, by);
    long filter =
        HeldBytes.ofParsedFilter(subscription.attributes().getOrDefault("FilterPolicy", ""));
    add(
        DefinitionKind.SUBSCRIPTIONS,
        by * (of(subscription.endpoint(), subscription.attributes()) + filter));
  }

  void count(ResourceDefinition resource, int by) {
    accounts.count(resource, by);
    add(
        DefinitionKind.of(resource.key().kind()),
        by * of(resource.key().name(), resource.attributes()));
  }

  private void add(DefinitionKind kind, long more) {
    bytes.merge(kind, more, Long::sum);
    total += more;
  }

  private static long of(String name, SortedMap<String, String> attributes) {
    return HeldBytes.DEFINITION + HeldBytes.of(name) + HeldBytes.of(attributes);
  }
}
