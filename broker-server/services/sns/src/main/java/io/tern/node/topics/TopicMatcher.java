package io.tern.node.topics;

import com.google.common.base.Utf8;
import io.tern.node.access.QueuePermissions;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.WallClock;
import io.tern.node.metrics.TopicMetrics;
import io.tern.node.queues.Deduplications;
import io.tern.node.queues.Recorder;
import io.tern.node.tracing.RequestTrace;
import io.tern.node.tracing.Tracing;
import io.tern.proto.content.ContentAttribute;
import io.tern.proto.content.TopicMessage;
import io.tern.proto.peer.MessageEvent;
import io.tern.state.MessageId;
import io.tern.state.SubscriptionId;
import io.tern.state.TopicCommand.Publish;
import io.tern.state.TopicId;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.SubscriptionState;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.limits.Limits;
import io.tern.state.limits.SubscriptionAttributes;
import io.tern.state.queue.Deduplication;
import io.tern.state.topic.FanOutTarget;
import io.tern.topics.filter.FilteredOut;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Matches published messages with the subscriptions that this node's mirror knows: filters, finds
 * queues, leaves out what a queue would not take. What is known of a topic is kept until a version
 * of it replaces that.
 */
public final class TopicMatcher implements PublishMatcher, ReplayTargets {
  private static final long MILLIS_BETWEEN_DOUBTS = 1_000;

  private final CatalogueMirror mirror;
  private final Supplier<CompletableFuture<Void>> barrier;
  private final Notifications notifications;
  private final QueuePermissions rights;
  private final TopicMetrics metrics;
  private final TopicTraffic traffic;
  private final Tracing tracing;
  private final Recorder recorder;
  private final WallClock clock;
  private final Deduplications deduplications;
  private final AtomicLong nextDoubtNanos;
  private final DropLog missingQueues;

  /** The topics asked for last. */
  private final LinkedHashMap<TopicId, MatchedTopic> topics = new LinkedHashMap<>(16, 0.75f, true);

  /** Deleted topics are dropped whenever the map has doubled since. */
  private int topicsAfterSweep;

  public TopicMatcher(
      CatalogueMirror mirror,
      Supplier<CompletableFuture<Void>> barrier,
      Notifications notifications,
      QueuePermissions rights,
      TopicMetrics metrics,
      Tracing tracing,
      Recorder recorder,
      WallClock clock) {
    this.recorder = recorder;
    this.mirror = mirror;
    this.deduplications = new Deduplications(mirror.keyring());
    this.barrier = barrier;
    this.notifications = notifications;
    this.rights = rights;
    this.metrics = metrics;
    this.traffic = new TopicTraffic(clock);
    this.missingQueues = new DropLog(notifications, clock);
    this.tracing = tracing;
    this.clock = clock;
    this.nextDoubtNanos = new AtomicLong(clock.monotonicNanos());
  }

  @Override
  public CompletableFuture<Void> caughtUp() {
    return barrier.get();
  }

  /** A small message for few subscribers without filters, with nothing to find out first. */
  @Override
  public boolean isQuick(Publish publish) {
    MatchedTopic known;
    synchronized (topics) {
      known = topics.get(publish.topic());
    }
    return known != null
        && publish.content().size() <= ClusterLimits.QUICK_MATCH_BYTES
        && known.isQuick(mirror, rights)
        && mirror
            .topic(publish.topic())
            .filter(topic -> topic.version() == known.version())
            .isPresent()
        && notifications.hasKeyAtHand();
  }

  @Override
  public Matched match(Publish publish) {
    Optional<MatchedTopic> known = topic(publish.topic());
    if (known.isEmpty()) {
      return new Matched(publish, true);
    }
    MatchedTopic topic = known.get();
    Matching matching =
        new Matching(publish.group(), mirror.keyring().messages().ofTopic(publish.content()));
    TargetRoutes routes = topic.routes(mirror, rights);
    String direct = matching.message.getDirectProtocol();
    MatchedTopic.Chosen chosen =
        direct.isEmpty()
            ? topic.matching(matching.message)
            : new MatchedTopic.Chosen(
                topic.direct(direct, matching.message.getDirectEndpoint()), Map.of());
    List<FanOutTarget> targets = new ArrayList<>(chosen.subscribers().size());
    boolean missing = false;
    for (TopicSubscriber subscriber : chosen.subscribers()) {
      TargetRoute route = routes.byIndex().get(subscriber.index());
      missing |= route.isMissing();
      matching.addTarget(subscriber, route, targets);
    }
    RequestTrace trace = tracing.fanOut(matching.message, targets.size(), chosen.others().values());
    return new Matched(
        new Publish(
            publish.topic(),
            publish.id(),
            publish.group(),
            publish.deduplication(),
            publish.content(),
            topic.version(),
            targets),
        missing && mayDoubt(),
        () -> {
          trace.end("", () -> count(publish.topic(), topic, matching, chosen));
          if (recorder.records(publish.topic())) {
            record(
                publish,
                () ->
                    PublishEvents.of(
                        topic, matching.message, chosen.subscribers(), routes, matching::prospect));
          }
        });
  }

  private void record(Publish publish, Supplier<List<MessageEvent>> events) {
    mirror
        .topic(publish.topic())
        .ifPresent(topic -> recorder.record(topic.partition(), publish.content().size(), events));
  }

  private void count(
      TopicId id, MatchedTopic topic, Matching matching, MatchedTopic.Chosen chosen) {
    for (TopicSubscriber subscriber : matching.withoutQueue) {
      missingQueues.dropped(matching.message.getTopicArn(), subscriber);
    }
    TopicMetrics.Fates fates = matching.fates(chosen.others());
    metrics.published(topic.name(), fates);
    metrics.sample(id, matching.publishedBytes(), matching.queued, fates);
    int filteredOut = 0;
    for (int count : fates.filteredOut().values()) {
      filteredOut += count;
    }
    traffic.published(id, filteredOut, fates.dropped() + fates.notDeadLettered());
  }

  /**
   * Whether a message passes the filter of a member of a subscriber list. If not, it is counted.
   */
  public boolean passesFilter(
      TopicDefinition topic, SubscriptionDefinition member, TopicMessage message) {
    if (!SubscriptionAttributes.hasFilterPolicy(member.attributes())) {
      return true;
    }
    Map<FilteredOut, Integer> reasons =
        MatchedTopic.of(topic, List.of(member), null).matching(message).others();
    if (!reasons.isEmpty()) {
      metrics.filteredOut(topic.topic(), topic.name(), reasons);
      traffic.filteredOut(topic.topic());
    }
    return reasons.isEmpty();
  }

  /** What was counted of the messages that were matched here. */
  public TopicTraffic traffic() {
    return traffic;
  }

  /** A dry run: the subscriptions whose filters a message passes, and what would become of it. */
  public Map<SubscriptionId, ExpectedDelivery> prospects(TopicId id, TopicMessage message) {
    MatchedTopic topic = topic(id).orElse(null);
    if (topic == null) {
      return Map.of();
    }
    TargetRoutes routes = topic.routes(mirror, rights);
    Matching matching = new Matching(message.getGroup(), message);
    Map<SubscriptionId, ExpectedDelivery> prospects = new LinkedHashMap<>();
    for (TopicSubscriber each : topic.matching(message).subscribers()) {
      prospects.put(
          each.subscription(), matching.prospect(each, routes.byIndex().get(each.index())));
    }
    return prospects;
  }

  @Override
  public Optional<FanOutTarget> target(
      TopicId id, SubscriptionId subscription, TopicMessage message) {
    return topic(id)
        .flatMap(topic ->
            topic.matching(message).subscribers().stream()
                .filter(each -> each.subscription().equals(subscription))
                .findFirst()
                .map(each -> topic.routes(mirror, rights).byIndex().get(each.index())))
        .map(TargetRoute::usual)
        .map(usual ->
            usual.with(
                spreadBy(message.getGroup(), message),
                way -> deduplication(message, message.getGroup(), way)));
  }

  @Override
  public boolean knows(SubscriptionId subscription, long revision) {
    return mirror
        .subscriptions()
        .find(subscription)
        .filter(known -> known.revision() >= revision)
        .filter(
            known -> known.state() != SubscriptionState.CONFIRMED || isArranged(known, revision))
        .isPresent();
  }

  /** The mirror shows a subscription a moment before the version of the topic that has it. */
  private boolean isArranged(SubscriptionDefinition subscription, long revision) {
    return topic(subscription.topic()).stream()
        .flatMap(topic -> topic.subscribers().stream())
        .anyMatch(each ->
            each.subscription().equals(subscription.subscription()) && each.revision() >= revision);
  }

  private Deduplication deduplication(TopicMessage message, String group, TargetRoute.Way way) {
    UUID id = Notifications.queueMessageId(message, way.target().subscription());
    return deduplications.of(
        way.memory() == TargetRoute.Memory.OF_GROUP,
        group,
        message.getDeduplicationId(),
        new MessageId(id.getMostSignificantBits(), id.getLeastSignificantBits()));
  }

  /** Messages of a group stay together; others go to the same part of every queue. */
  private static String spreadBy(String group, TopicMessage message) {
    return group.isEmpty() ? Long.toHexString(message.getIdLow()) : group;
  }

  /** The topic as of its newest version. */
  private Optional<MatchedTopic> topic(TopicId id) {
    Optional<TopicDefinition> definition = mirror.topic(id);
    if (definition.isEmpty()) {
      return Optional.empty();
    }
    TopicDefinition topic = definition.get();
    MatchedTopic before;
    synchronized (topics) {
      before = topics.get(id);
    }
    if (before != null && before.version() == topic.version()) {
      return Optional.of(before);
    }
    MatchedTopic made = MatchedTopic.of(topic, mirror.subscriptions().confirmed(id), before);
    synchronized (topics) {
      topics.put(id, made);
      if (topics.size() > 2 * topicsAfterSweep) {
        topics.keySet().removeIf(each -> mirror.topic(each).isEmpty());
        topicsAfterSweep = topics.size();
      }
      if (topics.size() > Limits.MATCHED_TOPICS) {
        var _ = topics.pollFirstEntry();
      }
    }
    return Optional.of(made);
  }

  /** A queue that is not there may be in a newer mirror; that is not asked for each message. */
  private boolean mayDoubt() {
    long now = clock.monotonicNanos();
    long next = nextDoubtNanos.get();
    return now - next >= 0
        && nextDoubtNanos.compareAndSet(
            next, now + TimeUnit.MILLISECONDS.toNanos(MILLIS_BETWEEN_DOUBTS));
  }

  /** One message on its way to its targets; remembers what is the same for many of them. */
  private final class Matching {
    private record Shape(boolean raw, int maximumBytes) {}

    private final String group;
    private final TopicMessage message;
    private final String spreadBy;
    private final Map<Shape, Boolean> fitting = new LinkedHashMap<>();
    private final List<TopicSubscriber> withoutQueue = new ArrayList<>();
    private int queued;
    private int deadLettered;
    private int notDeadLettered;
    private int dropped;

    Matching(String group, TopicMessage message) {
      this.group = group;
      this.message = message;
      this.spreadBy = spreadBy(group, message);
    }

    ExpectedDelivery prospect(TopicSubscriber subscriber, TargetRoute route) {
      if (route.usual() == null) {
        return route.isMissing() ? ExpectedDelivery.QUEUE_GONE : ExpectedDelivery.FORBIDDEN;
      }
      return fits(subscriber, route) ? ExpectedDelivery.TAKEN : ExpectedDelivery.TOO_LARGE;
    }

    void addTarget(TopicSubscriber subscriber, TargetRoute route, List<FanOutTarget> targets) {
      TargetRoute.Way usual = route.usual();
      if (usual != null && fits(subscriber, route)) {
        queued += subscriber.queue() == null ? 0 : 1;
        targets.add(usual.with(spreadBy, this::deduplication));
        return;
      }
      TargetRoute.Way instead = route.instead();
      if (instead == null && route.isMissing()) {
        withoutQueue.add(subscriber);
      }
      if (instead != null) {
        deadLettered++;
        targets.add(instead.with(spreadBy, this::deduplication));
      } else if (subscriber.deadLetter() != null) {
        notDeadLettered++;
      } else {
        dropped++;
      }
    }

    long publishedBytes() {
      long bytes = Utf8.encodedLength(message.getMessage());
      for (ContentAttribute each : message.getAttributesList()) {
        bytes +=
            (long) each.getName().length()
                + each.getDataType().length()
                + Utf8.encodedLength(each.getText())
                + each.getBinary().size();
      }
      return bytes;
    }

    TopicMetrics.Fates fates(Map<FilteredOut, Integer> filteredOut) {
      return new TopicMetrics.Fates(filteredOut, deadLettered, notDeadLettered, dropped);
    }

    private boolean fits(TopicSubscriber subscriber, TargetRoute route) {
      return route.maximumBytes() == Integer.MAX_VALUE
          || fitting.computeIfAbsent(
              new Shape(subscriber.raw(), route.maximumBytes()),
              shape ->
                  notifications.fits(
                      message, subscriber.protocol(), shape.raw(), shape.maximumBytes()));
    }

    private Deduplication deduplication(TargetRoute.Way way) {
      return TopicMatcher.this.deduplication(message, group, way);
    }
  }
}
