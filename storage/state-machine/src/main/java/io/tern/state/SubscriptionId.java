package io.tern.state;

/** A subscription's number; from the counter that numbers queues too, and never used again. */
public record SubscriptionId(long number) implements Comparable<SubscriptionId> {
  private static final long LISTED = 1L << 61;

  /** The number of a subscription that is in a subscriber list while it is confirmed. */
  public static SubscriptionId listed(long counter) {
    return new SubscriptionId(counter | LISTED);
  }

  public boolean isListed() {
    return (number & LISTED) != 0;
  }

  /** The value that it took from the catalogue's counter. */
  public long counter() {
    return number & ~LISTED;
  }

  @Override
  public int compareTo(SubscriptionId other) {
    return Long.compare(number, other.number);
  }
}
