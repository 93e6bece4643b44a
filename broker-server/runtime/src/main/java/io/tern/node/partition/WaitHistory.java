package io.tern.node.partition;

/**
 * Tells whether a kind of wait has paid off lately. After a few useless waits it suspends them, for
 * twice as long each time. The lock of its owner guards it.
 */
final class WaitHistory {
  /** A useless wait adds this much to the penalty, and a useful one takes 1 away. */
  private static final int PENALTY_OF_A_MISS = 2;

  private static final int HIGHEST_PENALTY = 8;
  private static final int FIRST_PAUSE_WAITS = 8;
  private static final int LONGEST_PAUSE_WAITS = 256;

  private int penalty;
  private int pauseWaits = FIRST_PAUSE_WAITS;
  private int waitsToSkip;

  /** Asked once before each wait. */
  boolean mayWait() {
    if (waitsToSkip == 0) {
      return true;
    }
    waitsToSkip--;
    return false;
  }

  void missed() {
    penalty = Math.min(HIGHEST_PENALTY, penalty + PENALTY_OF_A_MISS);
    if (penalty == HIGHEST_PENALTY) {
      waitsToSkip = pauseWaits;
      pauseWaits = Math.min(LONGEST_PAUSE_WAITS, 2 * pauseWaits);
    }
  }

  void paidOff() {
    penalty = Math.max(0, penalty - 1);
    pauseWaits = penalty == 0 ? FIRST_PAUSE_WAITS : pauseWaits;
  }
}
