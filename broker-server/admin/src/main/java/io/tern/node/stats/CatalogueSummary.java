package io.tern.node.stats;

import io.tern.node.api.Caller;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.memory.BoundedMaps;
import io.tern.node.service.Resource;
import io.tern.node.service.ResourceType;
import io.tern.node.service.Routes;
import io.tern.proto.console.ListQueueFiguresRequest.Kind;
import io.tern.state.Arn;
import io.tern.state.QueueName;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.RedrivePolicy;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.limits.QueueAttributes;
import io.tern.state.limits.StatsLimits;
import io.tern.support.LimitTags;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * What figures need of the catalogue and would take long to find for each answer. One thread uses
 * it.
 */
final class CatalogueSummary {
  private record Search(String account, String contains, Kind kind) {}

  private record Home(String region, String account) {}

  /** A resource whose failed deliveries go to a dead-letter queue. */
  record Sender<D extends Resource>(ResourceType<D> type, D resource) {
    String text() {
      return type.names().noun() + " " + resource.displayName();
    }

    boolean isVisibleTo(Caller caller, RequestAuthorizer authorizer) {
      TypeView<D> view = new TypeView<>(type, caller, authorizer);
      return view.maySee(resource, "*") && (type.work() == null || view.mayDescribe(resource));
    }
  }

  private final CatalogueMirror mirror;
  private final List<ResourceType<?>> types;
  private final Map<QueueName, Sender<?>> deadLetterSenders = new HashMap<>();

  /** The dead-letter queues that have more than one sender. */
  private final Set<QueueName> shared = new HashSet<>();

  private final Map<Home, Long> topics = new HashMap<>();
  private final Map<Search, List<QueueDefinition>> searches = BoundedMaps.of(StatsLimits.SEARCHES);
  private final Map<String, QueueNameIndex> rosters = new ConcurrentHashMap<>();
  private long routeChanges = -1;
  private long changes = -1;

  CatalogueSummary(CatalogueMirror mirror, List<ResourceType<?>> types) {
    this.types = types;
    this.mirror = mirror;
  }

  CatalogueMirror mirror() {
    return mirror;
  }

  /** Catches up with the mirror; the number is another whenever that has changed. */
  long refresh() {
    long ofRoutes =
        mirror.topics().changes()
            + mirror.resources().serviceChanges()
            + types.stream()
                .flatMap(type -> Stream.ofNullable(type.routes()))
                .mapToLong(Routes::changes)
                .sum();
    if (ofRoutes != routeChanges) {
      readRoutes();
      routeChanges = ofRoutes;
    }
    long ofAll = ofRoutes + mirror.queueChanges();
    if (ofAll != changes) {
      changes = ofAll;
      searches.clear();
      rosters.clear();
    }
    return changes;
  }

  private void readRoutes() {
    topics.clear();
    for (TopicDefinition topic : mirror.topics().all()) {
      topics.merge(new Home(topic.name().region(), topic.name().account()), 1L, Long::sum);
    }
    deadLetterSenders.clear();
    shared.clear();
    types.forEach(this::readDeadLetters);
  }

  private <D extends Resource> void readDeadLetters(ResourceType<D> type) {
    if (type.routes() == null) {
      return;
    }
    type.routes()
        .withDeadLetters()
        .forEach(each ->
            Arn.queue(each.route().getDeadLetterQueue())
                .ifPresent(queue -> {
                  Sender<?> first =
                      deadLetterSenders.putIfAbsent(queue, new Sender<>(type, each.owner()));
                  if (first != null && !first.resource().arn().equals(each.owner().arn())) {
                    shared.add(queue);
                  }
                }));
  }

  /** On any thread. */
  long heldBytes() {
    return rosters.values().stream().mapToLong(QueueNameIndex::heldBytes).sum();
  }

  long topics(String region, String account) {
    return topics.getOrDefault(new Home(region, account), 0L);
  }

  /** The resource whose failed deliveries go to this queue, if there is only one. */
  Optional<Sender<?>> deadLetterSender(QueueName queue) {
    return Optional.ofNullable(shared.contains(queue) ? null : deadLetterSenders.get(queue));
  }

  QueueFacts facts(QueueDefinition queue) {
    RedrivePolicy policy = RedrivePolicy.of(queue.attributes());
    QueueName target = policy == null ? null : policy.target();
    Sender<?> sender = deadLetterSenders.get(queue.name());
    return new QueueFacts(
        queue.name().name(),
        QueueAttributes.number(queue.attributes(), QueueAttributes.MESSAGE_RETENTION_PERIOD),
        LimitTags.number(queue.tags().get(LimitTags.WAIT_SECONDS)),
        target != null,
        takesDeadLetters(queue.name()),
        sender != null && !mirror.isDeadLetterQueue(queue.name()),
        sender == null ? "" : sender.text(),
        target == null || mirror.find(target).isPresent() ? "" : target.name(),
        mirror.stoppedQueues().pausedUntilMillis(queue));
  }

  private boolean takesDeadLetters(QueueName queue) {
    return mirror.isDeadLetterQueue(queue) || deadLetterSenders.containsKey(queue);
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
      searches.put(search, found);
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
