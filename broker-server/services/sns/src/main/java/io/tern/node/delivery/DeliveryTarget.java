package io.tern.node.delivery;

import io.tern.node.outbound.WebAddress;
import io.tern.state.QueueName;
import io.tern.state.catalogue.SubscriberLists;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.topics.policy.HttpPolicy;
import io.tern.topics.policy.Protocol;
import io.tern.topics.policy.RetrySchedule;
import io.tern.topics.policy.SubscriptionAttributeChecks;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A confirmed subscription as deliveries need it, read from one version of the catalogue. {@link
 * DeliveryTargets} makes it.
 *
 * @param policy in force for http and https, the default for others
 * @param deadLetter the queue for what cannot be delivered, or null
 */
record DeliveryTarget(
    SubscriptionDefinition subscription,
    TopicDefinition topic,
    Protocol protocol,
    HttpPolicy policy,
    RetrySchedule retries,
    Feedback feedback,
    @Nullable QueueName deadLetter) {

  /**
   * What the topic wants to be told of deliveries in the log.
   *
   * @param successPercent of the successes that are told
   */
  record Feedback(int successPercent, boolean failures) {
    static final Feedback NONE = new Feedback(0, false);
  }

  /** The same for all subscriptions whose deliveries share their connections. */
  Object destination() {
    // Broadcasts and their retries must leave a sign-in code its slots.
    return SubscriberLists.isList(subscription)
        ? List.of(server(), SubscriberLists.isRetries(subscription))
        : server();
  }

  /** The same for a member of the list that this stands in for. */
  DeliveryTarget forMember(SubscriptionDefinition member) {
    return new DeliveryTarget(
        member,
        topic,
        protocol,
        policy,
        retries,
        feedback,
        SubscriptionAttributeChecks.deadLetterOf(member.attributes()));
  }

  private Object server() {
    return switch (protocol) {
      case HTTP, HTTPS ->
          WebAddress.parse(subscription.endpoint()).map(WebAddress::authority).orElse("");
      case FIREHOSE, LAMBDA -> subscription.endpoint();
      case EMAIL, EMAIL_JSON -> Protocol.EMAIL;
      case SMS, APPLICATION, SQS -> protocol;
    };
  }

  /** Deliveries a second, 0 for no limit. */
  int perSecond() {
    Integer most = policy.maxReceivesPerSecond();
    return most == null ? 0 : most;
  }

  /** Whether it still says what the catalogue does. */
  boolean isOf(SubscriptionDefinition newSubscription, TopicDefinition newTopic) {
    return subscription.subscription().equals(newSubscription.subscription())
        && subscription.revision() == newSubscription.revision()
        && topic.version() == newTopic.version();
  }
}
