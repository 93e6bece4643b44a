package io.tern.node.topics;

import io.tern.state.TopicChange.ReplayChanged;
import io.tern.state.TopicId;
import io.tern.state.topic.Replay;
import io.tern.support.Backoff;

/** One replay under way: how it stands, and where its topic ends. Kept by {@link ReplayDriver}. */
final class ReplayRun {
  private static final Backoff BACKOFF = new Backoff(20, 2_000);

  private final TopicId topic;
  private volatile Replay replay;
  private volatile long nextBody;
  private volatile boolean chasing;
  private int failures;

  ReplayRun(ReplayChanged began, long nextBody) {
    this.topic = began.topic();
    this.replay = began.replay();
    this.nextBody = nextBody;
  }

  TopicId topic() {
    return topic;
  }

  Replay replay() {
    return replay;
  }

  /** The number that the topic's next body gets; what is below has its row. */
  long nextBody() {
    return nextBody;
  }

  void stands(Replay now) {
    replay = now;
  }

  void topicEndsAt(long next) {
    nextBody = next;
  }

  /** Whether only what is published meanwhile keeps it from its end. */
  boolean isChasing() {
    return chasing;
  }

  /** A step was taken. */
  void advanced(boolean reachedTheEnd) {
    chasing = reachedTheEnd;
    failures = 0;
  }

  long nextPauseMillis() {
    return BACKOFF.millis(++failures, topic.number());
  }
}
