package io.tern.node.stats;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.catalogue.SubscriptionMirror;
import io.tern.proto.console.ListQueueFiguresRequest.Kind;
import io.tern.state.Arn;
import io.tern.state.QueueName;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.RedrivePolicy;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.limits.QueueAttributes;
import io.tern.state.limits.StatsLimits;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What figures need of the catalogue and would take long to find for each answer. One thread uses
 * it.
 */
final class CatalogueSummary {
  private record Search(String account, String contains, Kind kind) {}

  private record Home(String region, String account) {}

  private final CatalogueMirror mirror;
  private final Map<QueueName, TopicDefinition> deadLetterTopics = new HashMap<>();
  private final Map<Home, Long> topics = new HashMap<>();
  private final LinkedHashMap<Search, List<QueueDefinition>> searches = new LinkedHashMap<>();
  private final Map<String, QueueNameIndex> rosters = new ConcurrentHashMap<>();
  private long topicChanges = -1;
  private long changes = -1;

  CatalogueSummary(CatalogueMirror mirror) {
    this.mirror = mirror;
  }

  CatalogueMirror mirror() {
    return mirror;
  }

  /** Catches up with the mirror; the number is another whenever that has changed. */
  long refresh() {
    long ofTopics = mirror.topics().changes();
    if (ofTopics != topicChanges) {
      topicChanges = ofTopics;
      readTopics();
    }
    long ofAll = ofTopics + mirror.queueChanges();
    if (ofAll != changes) {
      changes = ofAll;
      searches.clear();
      rosters.clear();
    }
    return changes;
  }

  private void readTopics() {
    topics.clear();
    deadLetterTopics.clear();
    for (TopicDefinition topic : mirror.topics().all()) {
      topics.merge(new Home(topic.name().region(), topic.name().account()), 1L, Long::sum);
      for (SubscriptionDefinition subscription : mirror.subscriptions().confirmed(topic.topic())) {
        SubscriptionMirror.deadLetterQueues(subscription)
            .forEach(target -> deadLetterTopics.putIfAbsent(target, topic));
      }
    }
  }

  /** On any thread. */
  long heldBytes() {
    return rosters.values().stream().mapToLong(QueueNameIndex::heldBytes).sum();
  }

  long topics(String region, String account) {
    return topics.getOrDefault(new Home(region, account), 0L);
  }

  /** A topic that has a subscription whose dead letters go to this queue. */
  Optional<TopicDefinition> deadLetterTopic(QueueName queue) {
    return Optional.ofNullable(deadLetterTopics.get(queue));
  }

  QueueFacts facts(QueueDefinition queue) {
    RedrivePolicy policy = RedrivePolicy.of(queue.attributes());
    QueueName target = policy == null ? null : policy.target();
    TopicDefinition topic = deadLetterTopics.get(queue.name());
    return new QueueFacts(
        QueueAttributes.number(queue.attributes(), QueueAttributes.MESSAGE_RETENTION_PERIOD),
        takesDeadLetters(queue.name()),
        topic != null && !mirror.isDeadLetterQueue(queue.name()),
        topic == null ? "" : topic.name().name(),
        target == null || mirror.find(target).isPresent() ? "" : target.name());
  }

  private boolean takesDeadLetters(QueueName queue) {
    return mirror.isDeadLetterQueue(queue) || deadLetterTopics.containsKey(queue);
  }

  /** The queues of the account that match, by name. */
  List<QueueDefinition> search(String account, String contains, Kind kind) {
    Search search = new Search(account, contains, kind);
    List<QueueDefinition> found = searches.get(search);
    if (found == null) {
      found =
          rosters
              .computeIfAbsent(account, _ -> new QueueNameIndex(mirror.ofAccount(account).values()))
              .containing(contains);
      if (kind != Kind.ALL) {
        found = found.stream().filter(queue -> matches(queue.name(), "", kind)).toList();
      }
    }
    searches.putLast(search, found);
    if (searches.size() > StatsLimits.SEARCHES) {
      searches.pollFirstEntry();
    }
    return found;
  }

  /** As far as definitions decide it; the part of the name is in lower case. */
  boolean matches(QueueName queue, String contains, Kind kind) {
    return (contains.isEmpty() || queue.name().toLowerCase(Locale.ROOT).contains(contains))
        && switch (kind) {
          case ALL, WITH_MESSAGES, UNRECOGNIZED -> true;
          case DEAD_LETTERS -> takesDeadLetters(queue);
          case FIFO -> Arn.isFifo(queue.name());
        };
  }
}
