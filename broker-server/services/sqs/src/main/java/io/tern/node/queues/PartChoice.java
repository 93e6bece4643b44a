package io.tern.node.queues;

import io.tern.state.limits.PollLimits;
import java.util.Arrays;

/**
 * Chooses the part of a spread queue that a receive asks first: the one with the oldest messages,
 * as far as earlier answers show. Parts of about the same age take turns, so that they work in
 * parallel. {@link SpreadPolls} keeps one for each queue. All times are of the wall clock.
 */
final class PartChoice {
  private static final long ANSWERED = Long.MAX_VALUE;

  private final PartRotation turns;

  /** For each part, the earliest time at which its next message is likely to have been sent. */
  private final long[] oldestMillis;

  private final boolean[] hasBacklog;

  /** For each part, the time of the first receive since its last answer. */
  private final long[] askedMillis;

  private long choices;

  PartChoice(int parts, PartRotation turns) {
    this.turns = turns;
    this.oldestMillis = new long[parts];
    this.hasBacklog = new boolean[parts];
    this.askedMillis = new long[parts];
    Arrays.fill(askedMillis, ANSWERED);
  }

  /**
   * The index of the part to ask. Some receives go to each part in turn, because no answer shows
   * the messages that have become visible there since.
   */
  synchronized int next(long nowMillis) {
    int parts = oldestMillis.length;
    if (++choices % PollLimits.RECEIVES_PER_PROBE == 0) {
      return (int) (choices / PollLimits.RECEIVES_PER_PROBE % parts);
    }
    long oldest = nowMillis;
    for (int part = 0; part < parts; part++) {
      oldest = isSilent(part, nowMillis) ? oldest : Math.min(oldest, oldestMillis[part]);
    }
    int[] candidates = new int[parts];
    int count = 0;
    for (int part = 0; part < parts; part++) {
      long youngerMillis = Math.min(oldestMillis[part], nowMillis) - oldest;
      if (!isSilent(part, nowMillis) && youngerMillis <= PollLimits.SAME_AGE_MILLIS) {
        candidates[count++] = part;
      }
    }
    return count == 0 ? turns.next(parts) : candidates[turns.next(count)];
  }

  /** A receive is sent to the part. One is enough to learn whether it has a backlog. */
  synchronized void asked(int part, long nowMillis) {
    askedMillis[part] = Math.min(askedMillis[part], nowMillis);
    if (!hasBacklog[part]) {
      oldestMillis[part] = nowMillis;
    }
  }

  /** The part has delivered messages, the oldest sent at this time, and probably has more. */
  synchronized void foundBacklog(int part, long sentMillis) {
    askedMillis[part] = ANSWERED;
    hasBacklog[part] = true;
    oldestMillis[part] = sentMillis;
  }

  /** The part has nothing more to deliver now, or the receive has failed. */
  synchronized void foundNoBacklog(int part, long nowMillis) {
    askedMillis[part] = ANSWERED;
    hasBacklog[part] = false;
    oldestMillis[part] = nowMillis;
  }

  private boolean isSilent(int part, long nowMillis) {
    return askedMillis[part] < nowMillis - PollLimits.SILENT_PART_MILLIS;
  }
}
