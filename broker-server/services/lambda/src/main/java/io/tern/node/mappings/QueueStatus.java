package io.tern.node.mappings;

import io.tern.node.config.WallClock;
import io.tern.node.outbound.Quotes;
import io.tern.proto.console.ReaderStats;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the leader of a queue has seen of one mapping during its term. */
final class QueueStatus {
  private static final Logger LOG = LoggerFactory.getLogger(QueueStatus.class);

  private final String uuid;
  private final WallClock clock;
  private final ReaderStats.Builder stats = ReaderStats.newBuilder();
  private long loggedMillis;
  private String refusal = "";

  QueueStatus(String uuid, WallClock clock) {
    this.uuid = uuid;
    this.clock = clock;
  }

  synchronized ReaderStats stats() {
    return refusal.isEmpty()
        ? stats.build()
        : stats
            .clone()
            .setFailing(true)
            .setLastError(refusal)
            .setLastErrorMillis(clock.wallMillis())
            .build();
  }

  /** Why the mapping has no access; empty if it has. */
  synchronized void refused(String reason) {
    if (!reason.isEmpty() && !reason.equals(refusal)) {
      LOG.warn("a mapping waits for access mapping={}: {}", uuid, reason);
    }
    refusal = reason;
  }

  synchronized void processed(int messages) {
    recovered();
    stats
        .setDeliveredRecords(stats.getDeliveredRecords() + messages)
        .setLastDeliveryMillis(clock.wallMillis());
  }

  synchronized void recovered() {
    stats.setFailing(false).clearFailedAttempts();
  }

  /** Shows a problem although other messages were processed. */
  synchronized void report(String problem) {
    stats.setLastError(problem).setLastErrorMillis(clock.wallMillis());
  }

  synchronized void failed(String problem) {
    report(problem);
    stats.setFailing(true).setFailedAttempts(stats.getFailedAttempts() + 1);
    if (stats.getLastErrorMillis() - loggedMillis >= MappingLimits.LOG_MILLIS) {
      loggedMillis = stats.getLastErrorMillis();
      LOG.warn(
          "a mapping could not process messages, which stay in their queue mapping={}: {}",
          uuid,
          Quotes.removed(problem));
    }
  }
}
