package io.tern.node.access;

import io.tern.node.config.WallClock;
import io.tern.node.memory.BoundedMaps;
import io.tern.protocols.TernException;
import io.tern.state.limits.AccessLimits;
import io.tern.state.limits.ErrorCode;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Keeps callers from finding a short secret by trying: after some wrong signatures of a key from an
 * address, none is looked at for the rest of the second. Long secrets need no such care, so that
 * nobody can shut out who shares his address.
 */
final class FailedSignatureLimiter {
  private record Trier(String key, String address) {}

  private record Count(long second, int signatures) {
    Count and(Count next) {
      return second == next.second ? new Count(second, signatures + next.signatures) : next;
    }
  }

  private final WallClock clock;
  private final Map<Trier, Count> counts = BoundedMaps.of(AccessLimits.WATCHED_CALLERS);

  FailedSignatureLimiter(WallClock clock) {
    this.clock = clock;
  }

  /** Refuses a caller who was wrong too often in this second. */
  void check(KnownKey key, Origin origin) {
    Count count = counts.isEmpty() ? null : counts.get(new Trier(key.id(), origin.address()));
    if (count != null
        && count.second() == second()
        && count.signatures() >= AccessLimits.WRONG_SIGNATURES) {
      throw new TernException(
          ErrorCode.SIGNATURE_DOES_NOT_MATCH,
          "Too many requests with this key had an invalid signature. Please try again"
              + " in a second.");
    }
  }

  void note(KnownKey key, Origin origin) {
    if (key.secret().length() < AccessLimits.STRONG_SECRET_CHARACTERS) {
      counts.merge(new Trier(key.id(), origin.address()), new Count(second(), 1), Count::and);
    }
  }

  private long second() {
    return TimeUnit.NANOSECONDS.toSeconds(clock.monotonicNanos());
  }
}
