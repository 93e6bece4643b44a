package io.tern.node.topics;

import io.tern.node.access.QueuePermissions;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.catalogue.SubscribedQueues;
import io.tern.state.QueueName;
import io.tern.state.TopicName;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.QueueAttributes;
import io.tern.state.topic.FanOutTarget;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The routes of a topic's subscribers as of one state of the queues' definitions; {@link
 * MatchedTopic} keeps them until a queue changes.
 *
 * @param queueChanges the mirror's count of changes before the routes were found
 * @param rightChanges that of rights
 */
record TargetRoutes(long queueChanges, long rightChanges, List<TargetRoute> byIndex) {

  static TargetRoutes find(
      CatalogueMirror mirror,
      QueuePermissions rights,
      TopicName topic,
      List<TopicSubscriber> subscribers) {
    long queueChanges = changes(mirror);
    long rightChanges = rights.changes();
    List<TargetRoute> routes = new ArrayList<>(subscribers.size());
    for (TopicSubscriber subscriber : subscribers) {
      routes.add(route(mirror, rights, topic, subscriber));
    }
    return new TargetRoutes(queueChanges, rightChanges, routes);
  }

  boolean areCurrent(CatalogueMirror mirror, QueuePermissions rights) {
    return queueChanges == changes(mirror) && rightChanges == rights.changes();
  }

  /** A link changes which queue takes the notifications for its remote queue. */
  private static long changes(CatalogueMirror mirror) {
    return mirror.queueChanges() + mirror.resources().serviceChanges();
  }

  private static TargetRoute route(
      CatalogueMirror mirror,
      QueuePermissions rights,
      TopicName topic,
      TopicSubscriber subscriber) {
    if (subscriber.delivery() != null) {
      return TargetRoute.own(
          new FanOutTarget(
              subscriber.subscription(),
              subscriber.protocol(),
              subscriber.raw(),
              subscriber.delivery(),
              subscriber.home(),
              null,
              null));
    }
    QueueDefinition queue =
        find(
            mirror,
            SubscribedQueues.buffer(mirror, subscriber.endpoint()).orElse(subscriber.queue()));
    QueueDefinition named = find(mirror, subscriber.deadLetter());
    QueueDefinition deadLetter = named != null && rights.mayDeliver(topic, named) ? named : null;
    TargetRoute.Way instead =
        deadLetter == null ? null : TargetRoute.way(subscriber, deadLetter, null);
    if (queue != null && !rights.mayDeliver(topic, queue)) {
      return new TargetRoute(null, instead, false, 0);
    }
    return queue == null
        ? new TargetRoute(null, instead, true, 0)
        : new TargetRoute(
            TargetRoute.way(subscriber, queue, deadLetter),
            instead,
            false,
            (int) QueueAttributes.number(queue.attributes(), QueueAttributes.MAXIMUM_MESSAGE_SIZE));
  }

  private static @Nullable QueueDefinition find(CatalogueMirror mirror, @Nullable QueueName name) {
    return name == null ? null : mirror.find(name).orElse(null);
  }
}
