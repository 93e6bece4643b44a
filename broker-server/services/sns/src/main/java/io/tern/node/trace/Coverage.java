package io.tern.node.trace;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.catalogue.SubscribedQueues;
import io.tern.node.catalogue.SubscriptionMirror;
import io.tern.node.topics.PublishEvents;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.TopicId;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.RedrivePolicy;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.TopicDefinition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The topics, queues and partitions that some recordings cover. It does not change once built. */
final class Coverage {
  private final CatalogueMirror mirror;
  private final Set<TopicId> topics = new HashSet<>();
  private final Map<QueueId, Long> queueStarts = new HashMap<>();
  private final Map<PartitionId, Long> partitionStarts = new HashMap<>();

  Coverage(CatalogueMirror mirror, List<RecordingSwitch> recordings) {
    this.mirror = mirror;
    for (RecordingSwitch each : recordings) {
      Set<QueueName> seen = new HashSet<>();
      each.queue(mirror).ifPresent(queue -> add(queue.name(), each.startMillis(), seen));
      each.topic(mirror).ifPresent(topic -> add(topic, each.startMillis(), seen));
    }
  }

  private void add(TopicDefinition topic, long startMillis, Set<QueueName> seen) {
    topics.add(topic.topic());
    partitionStarts.merge(topic.partition(), startMillis, Math::min);
    for (SubscriptionDefinition each :
        mirror.subscriptions().list(topic.topic(), 0, PublishEvents.SUBSCRIPTIONS)) {
      QueueId deliveries = each.deliveryQueue();
      if (deliveries != null) {
        queueStarts.put(deliveries, startMillis);
      }
      add(SubscribedQueues.of(mirror, each.endpoint()).orElse(null), startMillis, seen);
      SubscriptionMirror.deadLetterQueues(each).forEach(name -> add(name, startMillis, seen));
    }
  }

  private void add(@Nullable QueueName name, long startMillis, Set<QueueName> seen) {
    QueueDefinition queue = name == null ? null : mirror.find(name).orElse(null);
    if (queue != null && seen.size() < TraceLimits.RECORDED_QUEUES && seen.add(queue.name())) {
      queueStarts.merge(queue.queue(), startMillis, Math::min);
      queue.partitions().forEach(each -> partitionStarts.merge(each, startMillis, Math::min));
      RedrivePolicy policy = RedrivePolicy.of(queue.attributes());
      add(policy == null ? null : policy.target(), startMillis, seen);
    }
  }

  boolean has(TopicId topic) {
    return topics.contains(topic);
  }

  /** When the queue's recording began; the greatest number if there is none. */
  long startMillis(QueueId part) {
    return queueStarts.getOrDefault(part.whole(), Long.MAX_VALUE);
  }

  /** The same for the earliest recording in a partition. */
  long startMillis(PartitionId partition) {
    return partitionStarts.getOrDefault(partition, Long.MAX_VALUE);
  }
}
