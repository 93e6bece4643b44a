package io.tern.node.identity;

import io.tern.node.config.WallClock;
import io.tern.state.limits.ClusterLimits;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The recent refusals of a {@link PeerGate}, in either direction. Peers retry many times a second.
 */
final class Refusals {
  private static final Logger LOG = LoggerFactory.getLogger(Refusals.class);
  private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(ClusterLimits.REFUSAL_SECONDS);

  private final WallClock clock;
  private final Map<String, Long> loggedNanos = new HashMap<>();
  private String last = "";
  private long lastNanos;

  Refusals(WallClock clock) {
    this.clock = clock;
  }

  synchronized void add(String reason) {
    last = reason;
    lastNanos = clock.monotonicNanos();
    loggedNanos.values().removeIf(nanos -> lastNanos - nanos >= KEPT_NANOS);
    if (loggedNanos.size() < ClusterLimits.LOGGED_REFUSALS
        && loggedNanos.putIfAbsent(reason, lastNanos) == null) {
      LOG.warn("a call between nodes was refused: {}", reason);
    }
  }

  synchronized Optional<String> recent() {
    return last.isEmpty() || clock.monotonicNanos() - lastNanos >= KEPT_NANOS
        ? Optional.empty()
        : Optional.of(last);
  }
}
