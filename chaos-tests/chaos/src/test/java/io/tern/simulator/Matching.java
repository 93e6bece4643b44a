package io.tern.simulator;

import io.tern.state.QueueName;
import io.tern.state.SubscriptionId;
import io.tern.state.TopicCommand.Publish;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.QueuePart;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.SubscriptionState;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.topic.DeadLetterTarget;
import io.tern.state.topic.FanOutTarget;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the queues that a published message is for, in a catalogue that may be old. */
final class Matching {
  static final String DEAD_LETTERS = "RedrivePolicy";
  private static final String ARN = "arn:aws:sqs:here:" + Client.ACCOUNT + ":";

  private Matching() {}

  static String arn(String queue) {
    return ARN + queue;
  }

  static QueueName named(String arn) {
    return new QueueName(Client.ACCOUNT, arn.substring(ARN.length()));
  }

  /** As it was when nobody knows the topic here. */
  static Publish matched(CatalogueMachine catalogue, Publish publish) {
    TopicDefinition topic = catalogue.topics().topic(publish.topic());
    if (topic == null) {
      return publish;
    }
    List<FanOutTarget> targets = new ArrayList<>();
    for (SubscriptionDefinition each : catalogue.topics().subscriptions(publish.topic())) {
      if (each.state() == SubscriptionState.CONFIRMED) {
        FanOutTarget target = target(catalogue, each, publish);
        if (target != null) {
          targets.add(target);
        }
      }
    }
    return new Publish(
        publish.topic(),
        publish.id(),
        publish.group(),
        publish.deduplication(),
        publish.content(),
        topic.version(),
        targets);
  }

  /** The queue, or what takes its place when it is gone; null when both are. */
  private static @Nullable FanOutTarget target(
      CatalogueMachine catalogue, SubscriptionDefinition of, Publish publish) {
    QueueDefinition queue = catalogue.queue(named(of.endpoint()));
    String policy = of.attributes().get(DEAD_LETTERS);
    QueueDefinition dead = policy == null ? null : catalogue.queue(named(policy));
    if (queue == null) {
      return dead == null ? null : target(of.subscription(), dead, null, publish);
    }
    return target(of.subscription(), queue, dead, publish);
  }

  private static FanOutTarget target(
      SubscriptionId subscription,
      QueueDefinition queue,
      @Nullable QueueDefinition dead,
      Publish publish) {
    QueuePart part = queue.partOfGroup(publish.group());
    QueuePart deadPart = dead == null ? null : dead.partOfGroup(publish.group());
    return new FanOutTarget(
        subscription,
        "sqs",
        true,
        part.queue(),
        part.partition(),
        deadPart == null ? null : new DeadLetterTarget(deadPart.queue(), deadPart.partition()),
        queue.name().name().endsWith(".fifo") ? publish.deduplication() : null);
  }
}
