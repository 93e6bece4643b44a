package io.tern.node.queues;

import io.tern.state.catalogue.PartState;
import io.tern.state.limits.PollLimits;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Chooses the part of a spread or moving queue that a receive asks first: a closed part with a
 * backlog, or else the one with the oldest messages, as far as earlier answers show. Parts of about
 * the same age take turns, so that they work in parallel. The noisy groups of a fair queue count
 * only while no part may have kept a quiet message waiting. {@link SpreadPolls} keeps one for each
 * queue. All times are of the wall clock.
 */
final class PartChoice {
  private static final long ANSWERED = Long.MAX_VALUE;

  private static final long NONE = Long.MAX_VALUE;

  private final List<PartState> states;
  private final PartRotation turns;

  /**
   * For each part, the earliest time at which its next quiet message is likely to have been sent.
   */
  private final long[] oldestMillis;

  /** The same for its next noisy message, if only those wait there. */
  private final long[] noisyMillis;

  /** Whether quiet messages wait there. Outside fair queues, all messages are quiet. */
  private final boolean[] hasBacklog;

  /** For each part, the time of the first receive since its last answer. */
  private final long[] askedMillis;

  private long choices;

  /**
   * @param states of the parts that receivers ask
   */
  PartChoice(List<PartState> states, PartRotation turns) {
    int parts = states.size();
    this.states = states;
    this.turns = turns;
    this.oldestMillis = new long[parts];
    this.hasBacklog = new boolean[parts];
    this.askedMillis = new long[parts];
    this.noisyMillis = new long[parts];
    Arrays.fill(askedMillis, ANSWERED);
    Arrays.fill(noisyMillis, NONE);
    for (int part = 0; part < parts; part++) {
      hasBacklog[part] = states.get(part) == PartState.CLOSED;
    }
  }

  /**
   * The index of the part to ask. Some receives go to each part in turn, because no answer shows
   * the messages that have become visible there since.
   */
  synchronized int next(long nowMillis) {
    int parts = oldestMillis.length;
    boolean isProbe = ++choices % PollLimits.RECEIVES_PER_PROBE == 0;
    boolean isDraining = IntStream.range(0, parts).anyMatch(part -> isDraining(part, nowMillis));
    if (isProbe && (!isDraining || mayHideOlder())) {
      return (int) (choices / PollLimits.RECEIVES_PER_PROBE % parts);
    }
    if (isDraining) {
      return oldestBacklog(nowMillis);
    }
    if (!hasNoisyBacklog()) {
      return oldest(oldestMillis, _ -> true, nowMillis);
    }
    for (int part = 0; part < parts; part++) {
      if (mayHaveQuiet(part, nowMillis)) {
        return oldest(oldestMillis, each -> mayHaveQuiet(each, nowMillis), nowMillis);
      }
    }
    return oldest(noisyMillis, part -> noisyMillis[part] != NONE, nowMillis);
  }

  /**
   * A queue that has returned to a part may have its oldest messages there. One round of probes
   * finds that out.
   */
  private boolean mayHideOlder() {
    return states.indexOf(PartState.OPEN) < states.lastIndexOf(PartState.CLOSED)
        && choices <= (long) PollLimits.RECEIVES_PER_PROBE * states.size();
  }

  /** Of the parts that are known to have a backlog; one that has not answered yet comes first. */
  private int oldestBacklog(long nowMillis) {
    return IntStream.range(0, hasBacklog.length)
        .filter(part -> hasBacklog[part] && !isSilent(part, nowMillis))
        .boxed()
        .min(Comparator.comparingLong(part -> oldestMillis[part]))
        .orElseThrow();
  }

  /** Its messages are usually older than those of the open parts, and must not wait for them. */
  private boolean isDraining(int part, long nowMillis) {
    return states.get(part) == PartState.CLOSED && hasBacklog[part] && !isSilent(part, nowMillis);
  }

  private boolean hasNoisyBacklog() {
    for (long millis : noisyMillis) {
      if (millis != NONE) {
        return true;
      }
    }
    return false;
  }

  private boolean mayHaveQuiet(int part, long nowMillis) {
    return !isSilent(part, nowMillis)
        && (hasBacklog[part] || oldestMillis[part] < nowMillis - PollLimits.QUIET_CHECK_MILLIS);
  }

  /** Of the eligible parts that answer, one whose time is about the earliest. */
  private int oldest(long[] sentMillis, IntPredicate isEligible, long nowMillis) {
    int parts = sentMillis.length;
    IntPredicate counts = part -> isEligible.test(part) && !isSilent(part, nowMillis);
    long oldest = nowMillis;
    for (int part = 0; part < parts; part++) {
      oldest = counts.test(part) ? Math.min(oldest, sentMillis[part]) : oldest;
    }
    int[] candidates = new int[parts];
    int count = 0;
    for (int part = 0; part < parts; part++) {
      long youngerMillis = Math.min(sentMillis[part], nowMillis) - oldest;
      if (counts.test(part) && youngerMillis <= PollLimits.SAME_AGE_MILLIS) {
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
    noisyMillis[part] = NONE;
  }

  /** The same, but all that it has left belongs to noisy groups. */
  synchronized void foundNoisyBacklog(int part, long sentMillis, long nowMillis) {
    foundNoBacklog(part, nowMillis);
    noisyMillis[part] = sentMillis;
  }

  /** The part has nothing more to deliver now, or the receive has failed. */
  synchronized void foundNoBacklog(int part, long nowMillis) {
    askedMillis[part] = ANSWERED;
    hasBacklog[part] = false;
    noisyMillis[part] = NONE;
    oldestMillis[part] = nowMillis;
  }

  private boolean isSilent(int part, long nowMillis) {
    return askedMillis[part] < nowMillis - PollLimits.SILENT_PART_MILLIS;
  }
}
