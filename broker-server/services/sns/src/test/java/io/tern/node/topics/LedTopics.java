package io.tern.node.topics;

import io.tern.node.secrets.Keyring;
import io.tern.proto.content.TopicMessage;
import io.tern.state.SubscriptionId;
import io.tern.state.TopicCommand.Publish;
import io.tern.state.TopicId;
import io.tern.state.topic.FanOutTarget;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;

/**
 * What a led partition of a test knows of topics: all have the same subscribers, whom the test
 * names.
 */
public final class LedTopics {
  private final List<FanOutTarget> targets = new CopyOnWriteArrayList<>();
  private volatile long version = 1;

  void subscribe(FanOutTarget target) {
    targets.add(target);
  }

  /** The version of topics that this node's mirror has. */
  void know(long newVersion) {
    version = newVersion;
  }

  public TopicComponent component(Executor pool) {
    return new TopicComponent(new Matcher(), pool, this::target, () -> {}, new Keyring());
  }

  private Optional<FanOutTarget> target(
      TopicId topic, SubscriptionId subscription, TopicMessage message) {
    return targets.stream()
        .filter(each -> each.subscription().equals(subscription))
        .filter(each -> !message.getSubject().equals("filtered out"))
        .findFirst();
  }

  private final class Matcher implements PublishMatcher {
    @Override
    public Matched match(Publish publish) {
      return new Matched(
          new Publish(
              publish.topic(),
              publish.id(),
              publish.group(),
              publish.deduplication(),
              publish.content(),
              version,
              targets.stream().map(target -> of(publish, target)).toList()),
          false);
    }

    /** The queues of FIFO topics are FIFO queues here. */
    private static FanOutTarget of(Publish publish, FanOutTarget target) {
      return new FanOutTarget(
          target.subscription(),
          target.protocol(),
          target.raw(),
          target.queue(),
          target.partition(),
          target.deadLetter(),
          publish.deduplication());
    }

    @Override
    public CompletableFuture<Void> caughtUp() {
      version = Long.MAX_VALUE;
      return CompletableFuture.completedFuture(null);
    }
  }
}
