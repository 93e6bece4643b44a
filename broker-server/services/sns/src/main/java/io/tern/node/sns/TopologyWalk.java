package io.tern.node.sns;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.tern.node.api.Caller;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.catalogue.SubscribedQueues;
import io.tern.node.sqs.RedriveRoutes;
import io.tern.proto.console.Link;
import io.tern.proto.console.ResourceRoute;
import io.tern.state.Arn;
import io.tern.state.QueueName;
import io.tern.state.SubscriptionId;
import io.tern.state.TopicId;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.SubscriptionState;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.limits.TopologyLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds the places and links of one answer of {@link TopologyApi} in the mirror. It follows indices
 * only, so its cost grows with the answer and not with the catalogue.
 */
final class TopologyWalk {
  /** A place before its figures are known; equal for the same place. */
  sealed interface Stop {}

  record TopicStop(TopicId topic) implements Stop {}

  record QueueStop(QueueName name) implements Stop {}

  /** What a subscription leads to, unless that is a queue of the caller's account. */
  record EndpointStop(SubscriptionId subscription) implements Stop {}

  private final CatalogueMirror mirror;
  private final Caller caller;
  private final VisibleTopics sight;
  private final Map<Stop, Integer> stops = new LinkedHashMap<>();
  private final Set<Link> links = new LinkedHashSet<>();
  private final Map<TopicId, TopicDefinition> topics = new HashMap<>();
  private final Map<SubscriptionId, SubscriptionDefinition> endpoints = new HashMap<>();
  private int lookedAt;
  private boolean cut;

  /** What was found; a link names stops by their positions. */
  record Found(
      List<Stop> stops,
      List<Link> links,
      Map<TopicId, TopicDefinition> topics,
      Map<SubscriptionId, SubscriptionDefinition> endpoints,
      boolean cut) {}

  TopologyWalk(CatalogueMirror mirror, Caller caller, VisibleTopics sight) {
    this.mirror = mirror;
    this.caller = caller;
    this.sight = sight;
  }

  /** These topics with all that they feed, then the other queues that have a dead-letter queue. */
  Found everything(List<TopicDefinition> all) {
    boolean listsTopics = sight.listsTopics();
    each(
        all.stream(),
        topic -> {
          if (listsTopics) {
            place(stop(topic));
          }
          downstream(topic, 2);
        });
    each(mirror.deadLetterQueues(caller.account()), this::sources);
    return found();
  }

  Found around(TopicDefinition topic, int hops) {
    if (sight.listsTopics()) {
      place(stop(topic));
    }
    downstream(topic, hops);
    return found();
  }

  /** The queue comes first, and what is nearer before what is farther. */
  Found around(QueueName queue, int hops) {
    place(new QueueStop(queue));
    downstream(queue, hops);
    Set<QueueName> seen = new HashSet<>(Set.of(queue));
    List<QueueName> reached = List.of(queue);
    for (int hop = 0; hop < hops; hop++) {
      List<QueueName> next = new ArrayList<>();
      for (QueueName name : reached) {
        each(mirror.subscriptions().feeding(name), feed -> upstream(name, feed, hops > 1));
        sources(name).stream().filter(seen::add).forEach(next::add);
      }
      reached = next;
    }
    return found();
  }

  private Found found() {
    return new Found(List.copyOf(stops.keySet()), List.copyOf(links), topics, endpoints, cut);
  }

  private void downstream(TopicDefinition topic, int hops) {
    each(
        mirror.subscriptions().all(topic.topic()),
        subscription -> {
          if (isSeen(topic, subscription)) {
            delivery(topic, subscription);
            Optional<QueueName> dead = sight.deadLetters(topic, subscription).filter(sight::isOwn);
            dead.ifPresent(queue -> undeliverable(topic, subscription, queue));
            queueOf(subscription).ifPresent(queue -> downstream(queue, hops - 1));
            dead.ifPresent(queue -> downstream(queue, hops - 1));
          }
        });
  }

  private void downstream(QueueName queue, int hops) {
    if (hops > 0) {
      redrive(queue).ifPresent(target -> downstream(target, hops - 1));
    }
  }

  /** A subscription has up to two links; unless both are wanted, the one to this queue is added. */
  private void upstream(QueueName queue, SubscriptionDefinition subscription, boolean both) {
    TopicDefinition topic = mirror.topic(subscription.topic()).orElse(null);
    if (topic == null || !isSeen(topic, subscription)) {
      return;
    }
    Optional<QueueName> dead = sight.deadLetters(topic, subscription).filter(sight::isOwn);
    boolean delivers = queueOf(subscription).equals(Optional.of(queue));
    boolean givesUp = dead.equals(Optional.of(queue));
    if (delivers || (both && givesUp)) {
      delivery(topic, subscription);
    }
    if (givesUp || (both && delivers)) {
      dead.ifPresent(target -> undeliverable(topic, subscription, target));
    }
  }

  @CanIgnoreReturnValue
  private List<QueueName> sources(QueueName target) {
    List<QueueName> shown = new ArrayList<>();
    if (!cut) {
      each(
          mirror.deadLetterSources(target, "", TopologyLimits.LOOKED_AT).stream(),
          source -> redrive(source).ifPresent(_ -> shown.add(source)));
    }
    return shown;
  }

  /** ListSubscriptions tells what the account subscribed, ListSubscriptionsByTopic the rest. */
  private boolean isSeen(TopicDefinition topic, SubscriptionDefinition subscription) {
    return subscription.state() != SubscriptionState.DELETED
        && ListViews.count(subscription) > 0
        && sight.isOwn(topic.name())
        && (subscription.owner().equals(caller.account())
            || sight.may("sns:ListSubscriptionsByTopic", topic));
  }

  private Optional<QueueName> queueOf(SubscriptionDefinition subscription) {
    return SubscribedQueues.of(mirror, subscription.endpoint()).filter(sight::isOwn);
  }

  private void delivery(TopicDefinition topic, SubscriptionDefinition subscription) {
    link(
        stop(topic),
        queueOf(subscription).<Stop>map(QueueStop::new).orElseGet(() -> stop(subscription)),
        Link.newBuilder()
            .setLabel(sight.filter(topic, subscription))
            .setDenied(!sight.readsSubscriptions(topic))
            .setSubscriptionArn(sight.arn(topic, subscription)));
  }

  private void undeliverable(TopicDefinition topic, SubscriptionDefinition of, QueueName target) {
    String arn = sight.arn(topic, of);
    if (!arn.isEmpty()) {
      link(
          stop(topic), new QueueStop(target), deadLetters("undeliverable").setSubscriptionArn(arn));
    }
  }

  /** Adds the link to the queue's dead-letter queue, and names that one. */
  private Optional<QueueName> redrive(QueueName source) {
    ResourceRoute route =
        mirror
            .find(source)
            .filter(sight::reads)
            .flatMap(queue -> RedriveRoutes.of(caller.region(), queue))
            .orElse(ResourceRoute.getDefaultInstance());
    Optional<QueueName> target = Arn.queue(route.getDeadLetterQueue()).filter(sight::isOwn);
    target.ifPresent(queue ->
        link(new QueueStop(source), new QueueStop(queue), deadLetters(route.getCondition())));
    return target;
  }

  private static Link.Builder deadLetters(String label) {
    return Link.newBuilder().setKind(Link.Kind.DEAD_LETTERS).setLabel(label);
  }

  private Stop stop(TopicDefinition topic) {
    topics.put(topic.topic(), topic);
    return new TopicStop(topic.topic());
  }

  private Stop stop(SubscriptionDefinition subscription) {
    endpoints.put(subscription.subscription(), subscription);
    return new EndpointStop(subscription.subscription());
  }

  private void link(Stop from, Stop to, Link.Builder link) {
    int more = (stops.containsKey(from) ? 0 : 1) + (stops.containsKey(to) ? 0 : 1);
    cut |= stops.size() + more > TopologyLimits.PLACES || links.size() == TopologyLimits.LINKS;
    if (!cut) {
      links.add(link.setFrom(position(from)).setTo(position(to)).build());
    }
  }

  private void place(Stop stop) {
    cut |= stops.size() == TopologyLimits.PLACES;
    if (!cut) {
      var _ = position(stop);
    }
  }

  private int position(Stop stop) {
    return stops.computeIfAbsent(stop, _ -> stops.size());
  }

  /** Goes through them until the answer is full. */
  private <T> void each(Stream<T> all, Consumer<T> step) {
    for (Iterator<T> rest = all.iterator(); !cut && rest.hasNext(); ) {
      step.accept(rest.next());
      cut |= ++lookedAt >= TopologyLimits.LOOKED_AT;
    }
  }
}
