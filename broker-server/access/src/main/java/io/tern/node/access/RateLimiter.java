package io.tern.node.access;

import com.google.protobuf.Message;
import io.tern.node.access.PolicyHolder.Rate;
import io.tern.node.config.WallClock;
import io.tern.node.memory.BoundedMaps;
import io.tern.state.limits.AccessLimits;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Keeps keys, users, roles and accounts to what they may call for in a second. Each node gives out
 * its share, since a user's requests come to all of them.
 */
final class RateLimiter {
  /** What was not used is there for a while longer. */
  private static final double BURST_SECONDS = 2;

  /** The refusals that one node answers at once for an account. */
  private static final Rate REFUSALS =
      new Rate(AccessLimits.REFUSALS_PER_SECOND, AccessLimits.REFUSED_BYTES_PER_SECOND);

  private final WallClock clock;
  private final IntSupplier nodes;

  /** Only callers that have a limit are here. */
  private final Map<String, Bucket> buckets = BoundedMaps.of(AccessLimits.ACCESS_OBJECTS);

  /**
   * @param nodes that share the calls
   */
  RateLimiter(WallClock clock, IntSupplier nodes) {
    this.clock = clock;
    this.nodes = nodes;
  }

  /** Counts a request; false when it is one too many. */
  boolean take(KnownKey key, Message request) {
    PolicyHolder holder = key.holder();
    // The narrowest first: a key that calls for too much takes nothing from its user's other keys.
    return (!key.rate().isLimited() || take(key.id(), key.rate(), request))
        && (!holder.rate().isLimited()
            || take(holder.account() + " " + holder.principal().userId(), holder.rate(), request));
  }

  /** The same for the limits that all callers of an account share. */
  boolean takeOfAccount(String account, Rate rate, Message request) {
    return !rate.isLimited() || take("account " + account, rate, request);
  }

  /** Counts a refusal; true if the key's account has had too many of them. */
  boolean isFlood(KnownKey key, Message request) {
    return !take("refused " + key.holder().account(), REFUSALS, request, 1);
  }

  private boolean take(String who, Rate rate, Message request) {
    return take(who, rate, request, Math.max(1, nodes.getAsInt()));
  }

  private boolean take(String who, Rate rate, Message request, int shares) {
    return buckets
        .computeIfAbsent(who, _ -> new Bucket())
        .take(
            rate,
            rate.bytes() == 0 ? 0 : request.getSerializedSize(),
            clock.monotonicNanos(),
            shares);
  }

  /** What one user has left, in seconds of each limit. */
  private static final class Bucket {
    private double calls = BURST_SECONDS;
    private double bytes = BURST_SECONDS;
    private long lastNanos;

    synchronized boolean take(Rate rate, long bytesTaken, long now, int nodes) {
      double passed = lastNanos == 0 ? 0 : (double) (now - lastNanos) / TimeUnit.SECONDS.toNanos(1);
      lastNanos = now;
      calls = Math.min(BURST_SECONDS, calls + passed);
      bytes = Math.min(BURST_SECONDS, bytes + passed);
      double ofCalls = rate.calls() == 0 ? 0 : (double) nodes / rate.calls();
      double ofBytes = rate.bytes() == 0 ? 0 : (double) bytesTaken * nodes / rate.bytes();
      // A request larger than the burst passes when nothing else was asked for.
      if (calls < Math.min(ofCalls, BURST_SECONDS) || bytes < Math.min(ofBytes, BURST_SECONDS)) {
        return false;
      }
      calls -= ofCalls;
      bytes -= ofBytes;
      return true;
    }
  }
}
