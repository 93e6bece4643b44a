package io.tern.node.topics;

import io.tern.node.queues.Origins;
import io.tern.proto.content.NotificationContent;
import io.tern.proto.content.TopicMessage;
import io.tern.proto.peer.MessageEvent;
import io.tern.proto.trace.TraceState;
import io.tern.topics.envelope.QueueRendering;
import io.tern.topics.filter.FilterDescription;
import io.tern.topics.filter.FilterPolicy;
import io.tern.topics.filter.FilterReasons;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** Describes for the {@link Recorder} what becomes of a published message at each subscription. */
public final class PublishEvents {
  /** The subscriptions of a topic for which a publish is recorded, oldest first. */
  public static final int SUBSCRIPTIONS = 200;

  private PublishEvents() {}

  /** An event about a subscription's copy. */
  public static MessageEvent.Builder about(NotificationContent copy) {
    return about(copy.getMessage(), copy.getSubscription(), copy.getReplayed());
  }

  private static MessageEvent.Builder about(
      TopicMessage message, long subscription, boolean replayed) {
    return MessageEvent.newBuilder()
        .setId(QueueRendering.messageId(message, subscription, replayed).toString())
        .setOrigin(Origins.of(message, subscription));
  }

  /**
   * @param matched the subscribers whose filters the message has passed, in their order
   */
  static List<MessageEvent> of(
      MatchedTopic topic,
      TopicMessage message,
      List<TopicSubscriber> matched,
      TargetRoutes routes,
      BiFunction<TopicSubscriber, TargetRoute, ExpectedDelivery> prospects) {
    List<MessageEvent> events = new ArrayList<>();
    List<TopicSubscriber> all =
        message.getDirectProtocol().isEmpty() ? topic.subscribers() : matched;
    if (all.isEmpty()) {
      events.add(
          about(message, 0, false)
              .setState(TraceState.DROPPED)
              .setSummary("the topic had no confirmed subscription")
              .build());
    }
    int next = 0;
    for (TopicSubscriber each : all.subList(0, Math.min(all.size(), SUBSCRIPTIONS))) {
      MessageEvent.Builder event = about(message, each.subscription().number(), false);
      events.add(event.setState(TraceState.PUBLISHED).build());
      if (next < matched.size() && matched.get(next).index() == each.index()) {
        next++;
        TargetRoute route = routes.byIndex().get(each.index());
        String obstacle = obstacle(prospects.apply(each, route));
        if (!obstacle.isEmpty()) {
          events.add(
              event
                  .setState(route.instead() == null ? TraceState.DROPPED : TraceState.FAILED)
                  .setSummary(obstacle)
                  .build());
        }
      } else {
        events.add(filteredOut(event, topic.filterPolicy(each), message));
      }
    }
    return events;
  }

  /** The reason for a body filter would quote the body, so it names only the policy. */
  private static MessageEvent filteredOut(
      MessageEvent.Builder event, FilterPolicy policy, TopicMessage message) {
    String detail =
        switch (policy.scope()) {
          case MESSAGE_BODY ->
              "the body does not match the filter policy: " + FilterDescription.of(policy);
          case MESSAGE_ATTRIBUTES ->
              new FilterReasons(List.of(policy), message.getAttributesList(), "")
                  .whyNot(policy)
                  .orElse("");
        };
    return event
        .setState(TraceState.FILTERED_OUT)
        .setSummary("the filter policy does not match")
        .setDetail(detail)
        .build();
  }

  private static String obstacle(ExpectedDelivery prospect) {
    return switch (prospect) {
      case TAKEN -> "";
      case QUEUE_GONE -> "the subscribed queue does not exist";
      case FORBIDDEN -> "the subscribed queue's policy does not let the topic send";
      case TOO_LARGE -> "it is too large for the subscribed queue, or has too many attributes";
    };
  }
}
