package io.tern.node.raft.workarounds;

import io.tern.state.limits.ElectionLimits;

/**
 * Decides the election timeout of one node. It doubles while elections fail or live nodes answer
 * late, and halves again when that has stopped. A single incident changes nothing, and neither does
 * a node that is down. {@link ElectionTimeouts} reports to it from one thread.
 */
final class ElectionBackoff {
  private final int configuredMillis;

  private volatile int timeoutMillis;
  private boolean hadIncident;
  private long lastIncidentMillis;
  private long calmSinceMillis;

  ElectionBackoff(int configuredMillis) {
    this.configuredMillis = configuredMillis;
    this.timeoutMillis = configuredMillis;
  }

  /** The shortest silence of its leader after which a follower may begin an election. */
  int timeoutMillis() {
    return timeoutMillis;
  }

  /** The most that {@link #timeoutMillis} can become. */
  int ceilingMillis() {
    return Math.max(configuredMillis, ElectionLimits.GROWN_TIMEOUT_MILLIS);
  }

  /** A node, this one or another, did not respond for so long and then went on. */
  void delayed(long delayMillis, long nowMillis) {
    if (delayMillis < ElectionLimits.DEFAULT_TIMEOUT_MILLIS) {
      return;
    }
    if (delayMillis >= timeoutMillis / 2) {
      incident(nowMillis);
    } else if (delayMillis >= timeoutMillis / 4) {
      // With half the timeout this would have been an incident.
      calmSinceMillis = nowMillis;
    }
  }

  /** A term ended after so long; a short one had no leader, or one that could not hold on. */
  void termEnded(long lastedMillis, long nowMillis) {
    if (lastedMillis < (long) ElectionLimits.SHORT_TERM_TIMEOUTS * timeoutMillis) {
      incident(nowMillis);
    }
  }

  /** Called regularly, after all that was observed has been reported. */
  void advance(long nowMillis) {
    if (nowMillis - calmSinceMillis >= ElectionLimits.RECOVERY_MILLIS) {
      timeoutMillis = Math.max(configuredMillis, timeoutMillis / 2);
      calmSinceMillis = nowMillis;
    }
  }

  private void incident(long nowMillis) {
    calmSinceMillis = nowMillis;
    long sinceLastMillis = nowMillis - lastIncidentMillis;
    if (hadIncident && sinceLastMillis < 2L * timeoutMillis) {
      // The same incident, as another partition or the next look sees it.
      return;
    }
    if (hadIncident && sinceLastMillis < ElectionLimits.RECOVERY_MILLIS) {
      timeoutMillis = Math.min(ceilingMillis(), 2 * timeoutMillis);
    }
    hadIncident = true;
    lastIncidentMillis = nowMillis;
  }
}
