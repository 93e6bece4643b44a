package io.tern.node.trace;

import io.tern.node.access.AccessRequest;
import io.tern.node.api.Caller;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.catalogue.SubscribedQueues;
import io.tern.proto.peer.MessageEvent;
import io.tern.proto.trace.TraceState;
import io.tern.state.Arn;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.SubscriptionId;
import io.tern.state.TopicId;
import io.tern.state.TopicName;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.SubscriberLists;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.topics.policy.Endpoints;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The queues, subscriptions and senders that the caller of a trace may see, for one call. */
final class TraceScope {
  /** What it takes to read a sender, by the service in its ARN. */
  private static final Map<String, String> SENDER_ACTIONS =
      Map.of(
          "events",
          "events:DescribeRule",
          "scheduler",
          "scheduler:GetSchedule",
          "cloudwatch",
          "cloudwatch:DescribeAlarms");

  private final Caller caller;
  private final RequestAuthorizer authorizer;
  private final CatalogueMirror mirror;
  private final Map<QueueId, QueueName> queues = new HashMap<>();
  private final Map<QueueId, SubscriptionDefinition> deliveryQueues = new HashMap<>();
  private final Map<PartitionId, List<Long>> parts = new TreeMap<>();
  private final Set<String> topicsWithHiddenQueues = new HashSet<>();
  private final Map<SubscriptionId, Optional<SubscriptionDefinition>> members = new HashMap<>();
  private boolean isPartial;

  /** Checks every queue of the cluster, so it must not run on an event loop. */
  TraceScope(Caller caller, RequestAuthorizer authorizer, CatalogueMirror mirror) {
    this.caller = caller;
    this.authorizer = authorizer;
    this.mirror = mirror;
    mirror.allQueues().forEach(this::addQueue);
    for (PartitionId partition : mirror.cluster().existing()) {
      addDeliveryQueues(partition);
      Collections.sort(partsIn(partition));
    }
  }

  private void addQueue(QueueDefinition queue) {
    if (authorizer.allows(caller, AccessRequest.of("sqs:ReceiveMessage", caller.region(), queue))) {
      queues.put(queue.queue(), queue.name());
      queue.allParts().forEach(part -> partsIn(part.partition()).add(part.queue().number()));
    } else if (queue.name().account().equals(caller.account())) {
      isPartial = true;
    } else {
      mirror
          .subscriptions()
          .feeding(queue.name())
          .flatMap(each -> mirror.topic(each.topic()).stream())
          .map(TopicDefinition::name)
          .filter(topic -> topic.account().equals(caller.account()))
          .forEach(topic -> topicsWithHiddenQueues.add(Arn.of(topic)));
    }
  }

  private void addDeliveryQueues(PartitionId partition) {
    for (SubscriptionDefinition each : mirror.subscriptions().withDeliveryQueues(partition)) {
      QueueId queue = each.deliveryQueue();
      if (queue != null && readsSubscriptions(each.topic())) {
        deliveryQueues.put(queue, each);
        partsIn(partition).add(queue.number());
      } else if (SubscriberLists.isList(each)) {
        isPartial |=
            topic(each).filter(name -> name.account().equals(caller.account())).isPresent();
      } else {
        isPartial |= each.owner().equals(caller.account());
      }
    }
  }

  private List<Long> partsIn(PartitionId partition) {
    return parts.computeIfAbsent(partition, _ -> new ArrayList<>());
  }

  /** The parts of queues to search in each data partition, ascending. */
  Map<PartitionId, List<Long>> parts() {
    return parts;
  }

  /** Whether it leaves out something of the caller's own account. */
  boolean isPartial() {
    return isPartial;
  }

  /**
   * The ARNs of the account's topics that deliver to foreign queues which the caller may not read.
   */
  Set<String> topicsWithHiddenQueues() {
    return topicsWithHiddenQueues;
  }

  /** The subscriber list with this number, if there is one that the caller may see. */
  Optional<SubscriptionDefinition> list(long number) {
    return mirror
        .subscriptions()
        .find(new SubscriptionId(number))
        .filter(each -> SubscriberLists.isBroadcasts(each) && readsSubscriptions(each.topic()));
  }

  Optional<TopicName> topic(SubscriptionDefinition subscription) {
    return mirror.topic(subscription.topic()).map(TopicDefinition::name);
  }

  boolean isDelivery(MessageEvent event) {
    return deliveryQueues.containsKey(new QueueId(event.getQueue()));
  }

  /** Whether a rule, a schedule or an alarm that the caller may read has sent the copy. */
  boolean readsSender(MessageEvent copy) {
    String sender = copy.getOrigin().getEvent().getSenderArn();
    return Arn.split(sender)
        .map(arn -> SENDER_ACTIONS.get(arn.service()))
        .filter(action -> authorizer.allows(caller, action, sender))
        .isPresent();
  }

  /** Whether it is a delivery of the caller's own account that the caller may not see. */
  boolean isWithheld(MessageEvent event) {
    return Copies.isInTimerStore(event)
        && !readsSender(event)
        && Arn.split(event.getOrigin().getEvent().getSenderArn())
            .filter(arn -> arn.account().equals(caller.account()))
            .isPresent();
  }

  /** Where the event happened; empty if the caller may not see it. */
  Optional<String> location(MessageEvent event) {
    if (Copies.isInTimerStore(event)) {
      return Optional.of(event.getDestination()).filter(_ -> readsSender(event));
    }
    if (event.getQueue() != 0 && !isDelivery(event)) {
      return queue(event).map(name -> Arn.of(caller.region(), name));
    }
    if (event.getQueue() == 0 && event.getOrigin().getSubscription() == 0) {
      return Arn.topic(event.getOrigin().getTopicArn())
          .flatMap(mirror::topic)
          .filter(topic -> readsSubscriptions(topic.topic()))
          .map(topic -> Arn.of(topic.name()));
    }
    return subscription(event).filter(this::sees).map(each -> Endpoints.shown(each.endpoint()));
  }

  private boolean sees(SubscriptionDefinition subscription) {
    return SubscribedQueues.of(mirror, subscription.endpoint())
        .flatMap(mirror::find)
        .map(queue -> queues.containsKey(queue.queue()))
        .orElseGet(() -> readsSubscriptions(subscription.topic()));
  }

  /** Whether a copy is in its subscription's dead-letter queue rather than at its endpoint. */
  boolean isUndelivered(MessageEvent copy) {
    return !isDelivery(copy)
        && copy.getOrigin().getFormerIdsCount() == 0
        && subscription(copy)
            .filter(each -> !SubscribedQueues.of(mirror, each.endpoint()).equals(queue(copy)))
            .isPresent();
  }

  /** The copy's subscription, if it has one whose attributes the caller may read. */
  Optional<SubscriptionDefinition> readableSubscription(MessageEvent copy) {
    return subscription(copy).filter(each -> readsSubscriptions(each.topic()));
  }

  /** The event's detail for a caller whom other operations would show it, and else its summary. */
  String reason(MessageEvent event) {
    return !event.getDetail().isEmpty() && readsDetail(event)
        ? event.getDetail()
        : event.getSummary();
  }

  private boolean readsDetail(MessageEvent event) {
    if (event.getState() == TraceState.RECEIVED) {
      return authorizer.allows(caller, "tern:DescribeAccess");
    }
    Optional<QueueName> queue = queue(event);
    if (queue.isPresent()) {
      return queue.get().account().equals(caller.account())
          && authorizer.allows(caller, "lambda:ListEventSourceMappings")
          && authorizer.allows(caller, "lambda:GetEventSourceMapping");
    }
    // These can quote the message, and a gateway's answer describes the operator's servers.
    return readableSubscription(event)
        .filter(each -> each.owner().equals(caller.account()) && may("sns:Subscribe", each.topic()))
        .filter(each ->
            !isDelivery(event)
                || each.protocol().startsWith("http")
                || authorizer.allows(caller, "tern:DescribeCluster"))
        .isPresent();
  }

  private Optional<QueueName> queue(MessageEvent event) {
    return Optional.ofNullable(queues.get(new QueueId(event.getQueue()).whole()));
  }

  private Optional<SubscriptionDefinition> subscription(MessageEvent event) {
    SubscriptionId id = new SubscriptionId(event.getOrigin().getSubscription());
    if (id.isListed()) {
      return members.computeIfAbsent(id, _ -> mirror.recipients().find(id).join());
    }
    return Optional.ofNullable(deliveryQueues.get(new QueueId(event.getQueue())))
        .or(() -> mirror.subscriptions().find(id));
  }

  private boolean readsSubscriptions(TopicId topic) {
    return may("sns:GetSubscriptionAttributes", topic);
  }

  private boolean may(String action, TopicId id) {
    return mirror
        .topic(id)
        .filter(topic -> authorizer.allows(caller, AccessRequest.of(action, topic)))
        .isPresent();
  }
}
