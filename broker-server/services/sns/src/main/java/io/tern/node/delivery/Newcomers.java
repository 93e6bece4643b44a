package io.tern.node.delivery;

import io.tern.state.QueueId;
import io.tern.state.TopicId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets a few new subscriptions make their first calls with the memory that is kept for healthy
 * ones. Otherwise they would wait until hanging ones have run into their timeouts. Those that start
 * together cannot be told apart, so only the last of a topic may try.
 */
final class Newcomers {
  /** Between a newcomer's arrival and its question whether it may try. */
  static final long WAIT_MILLIS = 250;

  /** The last arrival from a topic that has no trial. */
  private @Nullable QueueId latest;

  private final Map<TopicId, QueueId> latestOfTopic = new HashMap<>();
  private final List<TopicId> topicsOnTrial = new ArrayList<>();
  private final long limitBytes;
  private long freeBytes;

  /**
   * @param bytes what they may hold together, should they hang too
   */
  Newcomers(long bytes) {
    this.limitBytes = bytes;
    this.freeBytes = bytes;
  }

  /**
   * A subscription that has had no message yet has to wait for memory. {@link #admits} must follow.
   */
  synchronized void arrived(TopicId topic, QueueId lane) {
    latestOfTopic.put(topic, lane);
    if (!topicsOnTrial.contains(topic)) {
      latest = lane;
    }
  }

  /** If it may try, {@link #release} must follow. */
  synchronized boolean admits(TopicId topic, QueueId lane, boolean stillWaits, long bytes) {
    boolean isLastOfTopic = latestOfTopic.remove(topic, lane);
    // Many topics may start together, or one topic in waves; they must leave room for a later one.
    long keptBytes = lane.equals(latest) && !topicsOnTrial.contains(topic) ? 0 : limitBytes / 2;
    boolean isAdmitted = stillWaits && isLastOfTopic && bytes <= freeBytes - keptBytes;
    if (isAdmitted) {
      freeBytes -= bytes;
      topicsOnTrial.add(topic);
    }
    return isAdmitted;
  }

  synchronized void release(TopicId topic, long bytes) {
    topicsOnTrial.remove(topic);
    freeBytes += bytes;
  }
}
