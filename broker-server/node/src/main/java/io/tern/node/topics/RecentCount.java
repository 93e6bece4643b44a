package io.tern.node.topics;

/** How often something happened within a window that slides. {@link TopicTraffic} guards it. */
final class RecentCount {
  private static final int STEPS = 12;

  private final long stepNanos;

  /** The step that is under way, and the whole ones before it. */
  private final int[] counts = new int[STEPS + 1];

  private long step;

  RecentCount(long windowNanos, long nowNanos) {
    this.stepNanos = windowNanos / STEPS;
    this.step = Math.floorDiv(nowNanos, stepNanos);
  }

  void add(int count, long nowNanos) {
    if (count > 0) {
      advance(nowNanos);
      counts[place(step)] = (int) Math.min(Integer.MAX_VALUE, (long) counts[place(step)] + count);
    }
  }

  /** Of the oldest step only the share counts that is still in the window. */
  long sum(long nowNanos) {
    advance(nowNanos);
    long sum = 0;
    for (int count : counts) {
      sum += count;
    }
    double past = (double) Math.floorMod(nowNanos, stepNanos) / stepNanos;
    return sum - Math.round(counts[place(step + 1)] * past);
  }

  private void advance(long nowNanos) {
    long now = Math.floorDiv(nowNanos, stepNanos);
    for (long next = Math.max(step + 1, now - STEPS); next <= now; next++) {
      counts[place(next)] = 0;
    }
    step = Math.max(step, now);
  }

  private int place(long of) {
    return Math.floorMod(of, counts.length);
  }
}
