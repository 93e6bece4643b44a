package io.tern.node.catalogue;

import io.tern.state.Arn;
import io.tern.state.QueueName;
import io.tern.state.SubscriptionId;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.SubscriptionState;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which subscriptions name a queue, as endpoint or for their dead letters. Part of the {@link
 * SubscriptionMirror}: one thread writes, many read; nobody goes through all subscriptions.
 */
final class QueueFeeds {
  /** There may be a million, so they keep no names. */
  private record Feed(int queueHash, long subscription) {}

  private final ConcurrentSkipListSet<Feed> feeds =
      new ConcurrentSkipListSet<>(
          Comparator.comparingInt(Feed::queueHash).thenComparingLong(Feed::subscription));

  /** Notes that a definition was followed by another; null for none. */
  void replace(@Nullable SubscriptionDefinition before, @Nullable SubscriptionDefinition after) {
    List<Feed> now = feeds(after);
    feeds.addAll(now);
    feeds(before).stream().filter(feed -> !now.contains(feed)).forEach(feeds::remove);
  }

  /** Those that name the queue, and rarely another. */
  Stream<SubscriptionId> candidates(QueueName queue) {
    int hash = queue.hashCode();
    return feeds.subSet(new Feed(hash, 0), new Feed(hash, Long.MAX_VALUE)).stream()
        .map(feed -> new SubscriptionId(feed.subscription()));
  }

  static Stream<QueueName> named(SubscriptionDefinition subscription) {
    return Stream.concat(
        Arn.redriveQueue(subscription.endpoint()).stream(),
        SubscriptionMirror.deadLetterQueues(subscription));
  }

  private static List<Feed> feeds(@Nullable SubscriptionDefinition subscription) {
    if (subscription == null || subscription.state() == SubscriptionState.DELETED) {
      return List.of();
    }
    long number = subscription.subscription().number();
    return named(subscription).map(queue -> new Feed(queue.hashCode(), number)).toList();
  }
}
