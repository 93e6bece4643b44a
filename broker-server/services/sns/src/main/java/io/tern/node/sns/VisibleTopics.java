package io.tern.node.sns;

import io.tern.node.access.AccessRequest;
import io.tern.node.api.Caller;
import io.tern.node.api.Pauses;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.catalogue.SubscriptionMirror;
import io.tern.node.config.WallClock;
import io.tern.proto.console.RecipientFailure;
import io.tern.proto.console.ResourceRoute;
import io.tern.proto.console.SubscriptionFigures;
import io.tern.proto.console.TopicFigures;
import io.tern.proto.peer.TopicReading;
import io.tern.state.Arn;
import io.tern.state.QueueName;
import io.tern.state.TopicId;
import io.tern.state.TopicName;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.SubscriberLists;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.SubscriptionState;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.limits.SubscriptionAttributes;
import io.tern.topics.policy.Protocol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Topics and subscriptions as one caller may see them: nothing that the operations of AWS would
 * refuse to tell him. For one request of {@link TopicConsoleApi}, one step at a time.
 */
final class VisibleTopics {
  private record Asked(String action, TopicId topic) {}

  /** One lost recipient among so many is routine. */
  private static final int FEW = 20;

  private final Caller caller;
  private final RequestAuthorizer authorizer;
  private final TopicDirectory directory;
  private final WallClock clock;
  private final StoredFilters filters;
  private final Map<Asked, Boolean> answers = new HashMap<>();
  private final boolean listsQueues;

  VisibleTopics(
      Caller caller,
      RequestAuthorizer authorizer,
      TopicDirectory directory,
      StoredFilters filters,
      WallClock clock) {
    this.clock = clock;
    this.caller = caller;
    this.authorizer = authorizer;
    this.directory = directory;
    this.filters = filters;
    this.listsQueues = authorizer.allows(caller, "sqs:ListQueues");
  }

  boolean may(String action, TopicDefinition topic) {
    return answers.computeIfAbsent(
        new Asked(action, topic.topic()),
        _ -> authorizer.allows(caller, AccessRequest.of(action, topic)));
  }

  boolean listsTopics() {
    return authorizer.allows(caller, "sns:ListTopics");
  }

  /** Whether he may know its attributes. */
  boolean reads(QueueDefinition queue) {
    return isOwn(queue.name())
        && authorizer.allows(
            caller, AccessRequest.of("sqs:GetQueueAttributes", caller.region(), queue));
  }

  boolean isOwn(QueueName queue) {
    return queue.account().equals(caller.account());
  }

  boolean isOwn(TopicName topic) {
    return topic.account().equals(caller.account()) && topic.region().equals(caller.region());
  }

  /** Whether he can tell that there is no such queue. */
  boolean isGone(QueueName queue) {
    return listsQueues && isOwn(queue) && directory.mirror().find(queue).isEmpty();
  }

  /** Empty for a subscriber list. Only Subscribe tells that of a pending subscription. */
  String arn(TopicDefinition topic, SubscriptionDefinition subscription) {
    return SubscriberLists.isList(subscription)
            || (subscription.state() == SubscriptionState.PENDING && !may("sns:Subscribe", topic))
        ? ""
        : directory.arn(topic, subscription);
  }

  /** Empty unless the caller may read the subscription. */
  Optional<ResourceRoute> route(TopicDefinition topic, SubscriptionDefinition subscription) {
    return readsSubscriptions(topic)
        ? Optional.of(
            SubscriptionRoutes.of(topic, subscription, filters.words(subscription)).getFirst())
        : Optional.empty();
  }

  /**
   * Its dead-letter queue, if it has one and the caller may know that. A subscriber list has none
   * of its own.
   */
  Optional<QueueName> deadLetters(TopicDefinition topic, SubscriptionDefinition subscription) {
    return route(topic, subscription)
        .filter(_ -> !SubscriberLists.isList(subscription))
        .flatMap(route -> Arn.queue(route.getDeadLetterQueue()));
  }

  boolean readsSubscriptions(TopicDefinition topic) {
    return may("sns:GetSubscriptionAttributes", topic);
  }

  String filter(TopicDefinition topic, SubscriptionDefinition subscription) {
    return route(topic, subscription).map(ResourceRoute::getCondition).orElse("");
  }

  TopicFigures figures(TopicDefinition topic, HomeStats readings) {
    TopicFigures.Builder figures =
        TopicFigures.newBuilder().setName(topic.name().name()).setArn(Arn.of(topic.name()));
    if (!may("sns:GetTopicAttributes", topic)) {
      return figures.setUnknown(true).setDenied(true).build();
    }
    SubscriptionMirror.Counts counts = directory.mirror().subscriptions().counts(topic.topic());
    Optional<TopicReading> known = readings.of(topic);
    TopicReading reading = known.orElse(TopicReading.getDefaultInstance());
    return figures
        .setSubscriptions(counts.confirmed() + counts.pending())
        .setUnconfirmed(counts.pending())
        .setUnknown(known.isEmpty())
        .setPublished(reading.getPublished())
        .setFilteredOut(reading.getFilteredOut())
        .setFailed(reading.getFailed())
        .setLost(reading.getLost())
        .setLostFew(
            reading.getLost() == reading.getLostRecipients()
                && reading.getLost() * FEW <= reading.getLost() + reading.getReachedRecipients())
        .build();
  }

  /** The gateway's own words are for those who may read its answers: see {@link #readsAnswers}. */
  List<RecipientFailure> failures(TopicDefinition topic, HomeStats readings) {
    boolean readsAnswers =
        isOwn(topic.name())
            && may("sns:Subscribe", topic)
            && authorizer.allows(caller, "tern:DescribeCluster");
    return readings.of(topic).filter(_ -> readsSubscriptions(topic)).stream()
        .flatMap(reading -> reading.getFailuresList().stream())
        .map(failure -> readsAnswers ? failure : failure.toBuilder().clearDetail().build())
        .toList();
  }

  SubscriptionFigures figures(
      TopicDefinition topic, SubscriptionDefinition subscription, HomeStats readings) {
    SubscriptionFigures.Builder figures =
        SubscriptionFigures.newBuilder()
            .setArn(arn(topic, subscription))
            .setProtocol(subscription.protocol())
            .setEndpoint(ListViews.name(subscription))
            .setSubscribers(SubscriberLists.size(subscription))
            .setMember(ListViews.isMember(subscription))
            .setUnconfirmed(subscription.state() == SubscriptionState.PENDING)
            .setQueueGone(
                directory
                    .subscribedQueue(subscription.endpoint())
                    .filter(this::isGone)
                    .isPresent());
    if (!readsSubscriptions(topic)) {
      return figures.setDenied(true).build();
    }
    figures
        .setFilter(filters.words(subscription))
        .setRaw(SubscriptionAttributes.isRaw(subscription.attributes()));
    Pauses.until(subscription.pausedUntilMillis(clock.wallMillis())).ifPresent(figures::setPause);
    deadLetters(topic, subscription)
        .ifPresent(queue ->
            figures
                .setDeadLetterQueue(isOwn(queue) ? queue.name() : Arn.of(caller.region(), queue))
                .setDeadLetterQueueGone(isGone(queue)));
    readings
        .of(subscription)
        .ifPresent(reading ->
            figures
                .setWaiting(reading.getWaiting())
                .addAllBroadcasts(
                    reading.getBroadcastsList().stream()
                        .map(each -> ListViews.figures(subscription, each))
                        .toList())
                .setFailing(reading.getFailing())
                .setLastFailure(reading.getFailure())
                .setLastFailureDetail(readsAnswers(topic, subscription) ? reading.getDetail() : "")
                .setLastFailureMillis(reading.getFailureMillis())
                .setNextTryMillis(reading.getNextTryMillis()));
    return (figures.getMember() ? figures.clearWaiting() : figures).build();
  }

  /** Whether the endpoint of the subscription is a device whose state the caller may know. */
  boolean readsDevice(SubscriptionDefinition subscription) {
    return Arn.split(subscription.endpoint())
        .filter(_ -> subscription.protocol().equals(Protocol.APPLICATION.text()))
        .filter(arn ->
            authorizer.allows(
                caller, AccessRequest.ofApplication("sns:GetEndpointAttributes", arn)))
        .isPresent();
  }

  /**
   * An answer may repeat the message, so it is for those who could subscribe anyway. What goes
   * through the operator's gateways tells of his servers too.
   */
  private boolean readsAnswers(TopicDefinition topic, SubscriptionDefinition subscription) {
    String owner =
        SubscriberLists.isList(subscription) ? topic.name().account() : subscription.owner();
    return owner.equals(caller.account())
        && may("sns:Subscribe", topic)
        && (subscription.protocol().startsWith("http")
            || authorizer.allows(caller, "tern:DescribeCluster"));
  }
}
