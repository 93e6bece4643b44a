package io.tern.node.partition;

import io.tern.state.limits.ClusterLimits;
import java.util.concurrent.TimeUnit;

/**
 * Whom the next entry of a {@link CommandBatcher} waits for. Callers that were just answered mostly
 * call again at once. An entry that left without them would split them into groups that take turns,
 * each with an entry of its own. A lone caller never waits, and callers that do not come back are
 * soon expected no more.
 */
final class ExpectedCallers {
  private static final long LONGEST_WAIT_NANOS =
      TimeUnit.MILLISECONDS.toNanos(ClusterLimits.EXPECTED_CALLERS_MILLIS);

  /** A wait lasts as long as so many entries at most: the quicker they are, the less it saves. */
  private static final int ENTRIES_A_WAIT = 3;

  private final WaitHistory history = new WaitHistory();

  private volatile int expected;
  private volatile long untilNanos;

  /**
   * An entry has ended, and no other is on its way.
   *
   * @param answered its callers
   * @param waiting callers that came meanwhile
   */
  synchronized void entryEnded(int answered, int waiting, long tookNanos, long nowNanos) {
    if (history.mayWait()) {
      untilNanos = nowNanos + Math.min(LONGEST_WAIT_NANOS, ENTRIES_A_WAIT * tookNanos);
      expected = waiting + answered - answered / 10;
    }
  }

  /** From any thread: how much longer the entry waits when so many are there; 0 to go now. */
  long waitNanos(int waiting, long nowNanos) {
    return waiting >= expected ? 0 : Math.max(0, untilNanos - nowNanos);
  }

  /** From any thread: whether the first caller to come may have to wait for another. */
  boolean areSeveral() {
    return expected > 1;
  }

  /** From any thread: whether no more than a quarter is missing when so many are there. */
  boolean areNearlyAll(int waiting) {
    return 4 * waiting >= 3 * expected;
  }

  /** The next entry goes, with so many callers. */
  synchronized void entryFormed(int callers, long nowNanos) {
    if (callers < expected && nowNanos - untilNanos >= 0) {
      history.missed();
    } else if (expected > 1) {
      history.paidOff();
    }
    expected = 0;
  }
}
