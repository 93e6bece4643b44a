package io.tern.state.catalogue;

import io.tern.state.HeldBytes;
import java.util.SortedMap;

/**
 * What the definitions of the catalogue take of a node's memory, together. Every node has all of
 * them, in its replica and in what requests look them up in.
 */
final class DefinitionBytes {
  private long total;

  long total() {
    return total;
  }

  /** Counts the definition once more, or once less with -1. */
  void count(QueueDefinition queue, int by) {
    count(queue.name().name(), queue.attributes(), by);
    total += by * HeldBytes.of(queue.tags());
  }

  void count(TopicDefinition topic, int by) {
    count(topic.name().name(), topic.attributes(), by);
    total += by * HeldBytes.of(topic.tags());
  }

  void count(SubscriptionDefinition subscription, int by) {
    count(subscription.endpoint(), subscription.attributes(), by);
    total +=
        by * HeldBytes.ofParsedFilter(subscription.attributes().getOrDefault("FilterPolicy", ""));
  }

  void count(ResourceDefinition resource, int by) {
    count(resource.key().name(), resource.attributes(), by);
  }

  private void count(String name, SortedMap<String, String> attributes, int by) {
    total += by * (HeldBytes.DEFINITION + HeldBytes.of(name) + HeldBytes.of(attributes));
  }
}
