package io.tern.node.sns;

import io.tern.node.catalogue.SubscriptionMirror;
import io.tern.node.delivery.Deliveries;
import io.tern.proto.peer.DeliveryReading;
import io.tern.proto.peer.HomeAnswer;
import io.tern.proto.peer.HomeQuestion;
import io.tern.proto.peer.TopicReading;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.TopicId;
import io.tern.state.catalogue.SubscriberLists;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.limits.TopologyLimits;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** What the leaders of homes said of some topics and subscriptions, for {@link TopicConsoleApi}. */
record HomeStats(SubscriptionMirror mirror, HomeAnswer all) {

  /**
   * Asks each home once. Never fails: a leader that is silent has said nothing.
   *
   * @param topics if it is only one, the answer has its last hour and its failures too
   * @param subscriptions of those topics
   * @param endpoint the only recipient whose failure is wanted; empty for the latest
   */
  static CompletableFuture<HomeStats> ask(
      TopicConsoleApi.Ports ports,
      Collection<TopicDefinition> topics,
      Collection<SubscriptionDefinition> subscriptions,
      String endpoint) {
    SubscriptionMirror mirror = ports.mirror().subscriptions();
    Map<PartitionId, HomeQuestion.Builder> byHome = new HashMap<>();
    Map<TopicId, HomeQuestion.Builder> byTopic = new HashMap<>();
    for (TopicDefinition topic : topics) {
      HomeQuestion.Builder question =
          byHome.computeIfAbsent(
              topic.partition(),
              _ ->
                  HomeQuestion.newBuilder()
                      .setWithSeries(topics.size() == 1)
                      .setEndpoint(endpoint));
      byTopic.put(topic.topic(), question.addTopics(topic.topic().number()));
    }
    for (SubscriptionDefinition subscription : subscriptions) {
      HomeQuestion.Builder question = byTopic.get(subscription.topic());
      QueueId queue = subscription.deliveryQueue();
      if (question != null && queue != null) {
        question.addDeliveryQueues(queue.number());
        retryQueue(mirror, subscription).ifPresent(question::addDeliveryQueues);
      }
    }
    CompletableFuture<HomeAnswer.Builder> all =
        CompletableFuture.completedFuture(HomeAnswer.newBuilder());
    for (Map.Entry<PartitionId, HomeQuestion.Builder> home : byHome.entrySet()) {
      CompletableFuture<HomeAnswer> answer =
          ports
              .router()
              .ask(home.getKey(), Deliveries.READINGS, home.getValue().build())
              .orTimeout(TopologyLimits.PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
              .exceptionally(_ -> HomeAnswer.getDefaultInstance());
      all = all.thenCombine(answer, (before, next) -> before.mergeFrom(next));
    }
    return all.thenApply(merged -> new HomeStats(mirror, merged.build()));
  }

  Optional<TopicReading> of(TopicDefinition topic) {
    return Optional.ofNullable(all.getTopicsMap().get(topic.topic().number()));
  }

  Optional<DeliveryReading> of(SubscriptionDefinition subscription) {
    if (ListViews.isMember(subscription)) {
      return ofMember(subscription);
    }
    return Optional.ofNullable(subscription.deliveryQueue())
        .map(queue -> all.getDeliveriesMap().get(queue.number()))
        .map(own ->
            retryQueue(mirror, subscription)
                .map(all.getDeliveriesMap()::get)
                .map(retries -> ListViews.combined(subscription, own, retries))
                .orElse(own));
  }

  /** It shares its queue with the other members, so the queue's reading is not about it. */
  private Optional<DeliveryReading> ofMember(SubscriptionDefinition member) {
    return all
        .getTopicsOrDefault(member.topic().number(), TopicReading.getDefaultInstance())
        .getFailuresList()
        .stream()
        .filter(failure -> failure.getEndpoint().equals(member.endpoint()))
        .findFirst()
        .map(failure ->
            DeliveryReading.newBuilder()
                .setFailure(failure.getFailure())
                .setDetail(failure.getDetail())
                .setFailureMillis(failure.getFailedMillis())
                .setFailing(!failure.getRecovered())
                .build());
  }

  private static Optional<Long> retryQueue(SubscriptionMirror mirror, SubscriptionDefinition row) {
    return Optional.of(row)
        .filter(SubscriberLists::isBroadcasts)
        .flatMap(list -> mirror.find(SubscriberLists.retriesOf(list.subscription())))
        .map(SubscriptionDefinition::deliveryQueue)
        .map(QueueId::number);
  }
}
