package io.tern.node.delivery;

import io.tern.proto.content.TopicMessage;
import io.tern.state.limits.DeliveryLimits;
import java.util.Arrays;

/**
 * The oldest messages of a {@link DeliveryLane} that were tried and neither taken nor given up.
 * Older than those is none, for a lane takes the oldest first; only a new leader does not know
 * those that wait for a retry until they are tried again.
 */
final class OldestDeliveries {
  private static final long[] NONE = {};

  /** Pairs of number and publish time, by number. A map would take five times the heap. */
  private long[] pairs = NONE;

  synchronized void tried(long number, TopicMessage message) {
    int at = placeOf(number);
    int length = Math.min(pairs.length + 2, 2 * DeliveryLimits.AGED_DELIVERIES);
    if (at < length && !isAt(at, number)) {
      pairs = Arrays.copyOf(pairs, length);
      System.arraycopy(pairs, at, pairs, at + 2, length - at - 2);
      pairs[at] = number;
      pairs[at + 1] = message.getPublishedMillis();
    }
  }

  synchronized void gone(long number) {
    int at = placeOf(number);
    if (isAt(at, number)) {
      System.arraycopy(pairs, at + 2, pairs, at, pairs.length - at - 2);
      pairs = Arrays.copyOf(pairs, pairs.length - 2);
    }
  }

  /** Nothing waits: what is still here was purged with its retention. */
  synchronized void allGone() {
    pairs = NONE;
  }

  /** How long ago the oldest was published, 0 if there is none. */
  synchronized long ageMillis(long nowMillis) {
    return pairs.length == 0 ? 0 : Math.max(0, nowMillis - pairs[1]);
  }

  private int placeOf(long number) {
    int at = 0;
    while (at < pairs.length && pairs[at] < number) {
      at += 2;
    }
    return at;
  }

  private boolean isAt(int place, long number) {
    return place < pairs.length && pairs[place] == number;
  }
}
