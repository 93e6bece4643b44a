package io.tern.node.delivery;

import static io.tern.state.limits.DeliveryLimits.USUAL_CALLS;

import io.tern.node.config.DeliveryConfig;
import io.tern.node.config.DeliveryConfig.Ceilings;
import io.tern.node.outbound.Destination;
import io.tern.node.outbound.Outcome;
import io.tern.node.outbound.WebAddress;
import io.tern.state.QueueName;
import io.tern.state.catalogue.DirectMessages;
import io.tern.state.catalogue.SubscriberLists;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.limits.DeliveryLimits;
import io.tern.topics.policy.HttpPolicy;
import io.tern.topics.policy.Protocol;
import io.tern.topics.policy.Protocol.EndpointClass;
import io.tern.topics.policy.RetrySchedule;
import io.tern.topics.policy.SubscriptionAttributeChecks;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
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

  private static final int LEAST_TURNS = 5;

  /**
   * What the topic wants to be told of deliveries in the log.
   *
   * @param successPercent of the successes that are told
   */
  record Feedback(int successPercent, boolean failures) {
    static final Feedback NONE = new Feedback(0, false);

    Feedback or(Feedback other) {
      return new Feedback(
          Math.max(successPercent, other.successPercent), failures || other.failures);
    }
  }

  /** Where its calls go. Broadcasts and their retries give way to a sign-in code. */
  Destination destination(DeliveryConfig config) {
    Ceilings ceilings = config.ceilings();
    boolean isBulk = SubscriberLists.isList(subscription) || subscription.subscription().isListed();
    return switch (protocol) {
      case HTTP, HTTPS -> {
        Optional<WebAddress> url = WebAddress.parse(subscription.endpoint());
        String server = url.map(WebAddress::authority).orElse("");
        String key = server + url.map(WebAddress::target).orElse("");
        yield new Destination(key, server, USUAL_CALLS, ceilings.calls(), false);
      }
      case APPLICATION -> {
        List<String> application = application();
        boolean isDirect = config.providers().serves(application.getLast().split("/", -1)[0]);
        yield new Destination(
            application, isDirect ? "" : "push gateway", USUAL_CALLS, ceilings.calls(), isBulk);
      }
      case LAMBDA, SQS ->
          new Destination(subscription.endpoint(), "", USUAL_CALLS, ceilings.calls(), false);
      case SMS -> new Destination(protocol, "", USUAL_CALLS, ceilings.calls(), isBulk);
      case EMAIL, EMAIL_JSON ->
          new Destination(
              Protocol.EMAIL,
              "",
              DeliveryLimits.USUAL_MAIL_CONNECTIONS,
              ceilings.mailConnections(),
              isBulk);
      case FIREHOSE ->
          Destination.fixed(subscription.subscription(), DeliveryLimits.SUBSCRIPTION_RECORDS);
    };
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

  private List<String> application() {
    return List.of(
        topic.name().region(),
        topic.name().account(),
        SubscriberLists.isList(subscription)
            ? SubscriberLists.application(subscription)
            : DirectMessages.application(subscription.endpoint()));
  }

  /**
   * How long to wait after a temporary failure; empty if there is no further attempt. Waiting for a
   * recipient's turn counts as a receive, so a message is kept for the schedule's whole time.
   *
   * @param attempt which attempt failed, from 1
   * @param jitter by chance, from 0 to 1
   */
  OptionalLong retryMillis(Outcome outcome, int attempt, long ageMillis, double jitter) {
    if (outcome instanceof Outcome.Blocked) {
      // This node is at fault, so only the retention period ends the wait.
      int retry = Math.max(1, Math.min(attempt, retries.retries()));
      return OptionalLong.of(retries.delayMillis(retry, jitter).orElse(0));
    }
    boolean isYoung =
        protocol.endpointClass() == EndpointClass.CUSTOMER_MANAGED
            && ageMillis < retries.shortestMillis();
    // Turns may be an hour apart. A redriven message is old, and must get some too.
    if (attempt > (outcome.isOfDestination() ? retries.retries() : LEAST_TURNS) && !isYoung) {
      return OptionalLong.empty();
    }
    long plannedMillis =
        outcome.isOfDestination()
            ? retries.delayMillis(Math.min(attempt, retries.retries()), jitter).orElseThrow()
            : 0;
    return OptionalLong.of(Math.max(plannedMillis, outcome.afterMillis()));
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
