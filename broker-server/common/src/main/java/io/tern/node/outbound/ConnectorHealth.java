package io.tern.node.outbound;

import io.tern.node.config.WallClock;
import io.tern.proto.console.ConnectorStatus;
import io.tern.proto.console.ReaderStats;
import io.tern.proto.console.Severity;
import io.tern.state.limits.StatsLimits;
import java.util.function.Consumer;

/** What a node has seen of a connector's attempts: whether it is failing, and why. Thread-safe. */
public final class ConnectorHealth {
  public static final String FAILING = "Failing";

  /** The status of a connector whose node has not answered. */
  public static final ConnectorStatus UNKNOWN =
      ConnectorStatus.newBuilder()
          .setSeverity(Severity.LOOK)
          .setState("Partition not responding")
          .build();

  private final WallClock clock;
  private final Consumer<String> log;
  private final ReaderStats.Builder stats = ReaderStats.newBuilder();
  private long loggedMillis;
  private String refusal = "";

  /**
   * @param log gets a failure without its quote, at most once a minute
   */
  public ConnectorHealth(WallClock clock, Consumer<String> log) {
    this.clock = clock;
    this.log = log;
  }

  /** The statistics of a connector that cannot work at all. */
  public static ReaderStats failing(String problem, WallClock clock) {
    return error(problem, clock).setFailing(true).build();
  }

  private static ReaderStats.Builder error(String problem, WallClock clock) {
    return ReaderStats.newBuilder()
        .setLastError(
            problem.substring(0, Math.min(problem.length(), StatsLimits.ERROR_CHARACTERS)))
        .setLastErrorMillis(clock.wallMillis());
  }

  /** Statistics in the form that all views show. */
  public static ConnectorStatus.Builder status(ReaderStats stats) {
    ConnectorStatus.Builder status =
        ConnectorStatus.newBuilder()
            .setLastError(stats.getLastError())
            .setLastErrorMillis(stats.getLastErrorMillis())
            .setLastDeliveryMillis(stats.getLastDeliveryMillis());
    if (stats.getIncomplete()) {
      status.mergeFrom(UNKNOWN);
    } else {
      status
          .setState("Active")
          .setBacklog(stats.getRecordsBehind())
          .setOldestMillis(stats.getMillisBehind())
          .putTotals("Delivered", stats.getDeliveredRecords())
          .putTotals("Expired", stats.getExpiredRecords());
    }
    return stats.getFailing() ? status.setSeverity(Severity.BAD).setState(FAILING) : status;
  }

  public synchronized ReaderStats stats() {
    return refusal.isEmpty()
        ? stats.build()
        : stats.clone().mergeFrom(failing(refusal, clock)).build();
  }

  /** Sets why the connector has no access, or "" if it has. Returns whether the refusal is new. */
  public synchronized boolean refused(String reason) {
    boolean isNew = !reason.isEmpty() && !reason.equals(refusal);
    refusal = reason;
    return isNew;
  }

  public synchronized void processed(int records) {
    recovered();
    stats
        .setDeliveredRecords(stats.getDeliveredRecords() + records)
        .setLastDeliveryMillis(clock.wallMillis());
  }

  public synchronized void recovered() {
    stats.setFailing(false).clearFailedAttempts();
  }

  /** Shows a problem that has not stopped the work. */
  public synchronized void report(String problem) {
    stats.mergeFrom(error(problem, clock).build());
  }

  public synchronized void failed(String problem) {
    stats.mergeFrom(failing(problem, clock)).setFailedAttempts(stats.getFailedAttempts() + 1);
    if (stats.getLastErrorMillis() - loggedMillis >= StatsLimits.ERROR_LOG_MILLIS) {
      loggedMillis = stats.getLastErrorMillis();
      log.accept(Quotes.removed(problem));
    }
  }
}
