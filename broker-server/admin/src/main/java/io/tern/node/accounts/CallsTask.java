package io.tern.node.accounts;

import io.tern.node.config.WallClock;
import io.tern.node.memory.BoundedMaps;
import io.tern.node.metrics.RecentCount;
import io.tern.node.partition.LeaderTask;
import io.tern.proto.accounts.CallBatch;
import io.tern.proto.accounts.CallCounts;
import io.tern.proto.accounts.CallReport;
import io.tern.state.AppliedEntry;
import io.tern.state.ReplicatedMachine;
import io.tern.state.limits.AccessLimits;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The leader's copy of the counters, which other threads can read, and their last minute. */
final class CallsTask implements LeaderTask {
  private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** Bytes are counted in units of this size, because a step of a {@link RecentCount} is an int. */
  private static final int BYTES_UNIT = 16;

  private record Recent(
      RecentCount requests, RecentCount byteUnits, RecentCount throttled, RecentCount overRate) {}

  private final WallClock clock;
  private final Map<String, CallCounts> totals = BoundedMaps.of(AccessLimits.COUNTED_ACCOUNTS);
  private final Map<String, Recent> recent = BoundedMaps.of(AccessLimits.COUNTED_ACCOUNTS);

  CallsTask(WallClock clock) {
    this.clock = clock;
  }

  @Override
  public void begin(ReplicatedMachine machine) {
    ((CallsMachine) CallsMachine.STORAGE.machineIn(machine))
        .totals()
        .forEach(total -> totals.put(total.getAccount(), total));
  }

  @Override
  public void applied(AppliedEntry entry, ReplicatedMachine machine) {
    for (CallBatch change : CallsMachine.STORAGE.changes(entry)) {
      change.getCountsList().forEach(this::grown);
    }
  }

  private void grown(CallCounts total) {
    long now = clock.monotonicNanos();
    CallCounts before = totals.getOrDefault(total.getAccount(), CallCounts.getDefaultInstance());
    totals.put(total.getAccount(), total);
    Recent counts =
        recent.computeIfAbsent(
            total.getAccount(),
            _ -> new Recent(minute(now), minute(now), minute(now), minute(now)));
    synchronized (counts) {
      counts.requests().add((int) (total.getRequests() - before.getRequests()), now);
      counts.throttled().add((int) (total.getThrottled() - before.getThrottled()), now);
      counts.overRate().add((int) (total.getOverRate() - before.getOverRate()), now);
      counts
          .byteUnits()
          .add(
              (int) (total.getRequestBytes() / BYTES_UNIT - before.getRequestBytes() / BYTES_UNIT),
              now);
    }
  }

  private static RecentCount minute(long nowNanos) {
    return new RecentCount(MINUTE_NANOS, nowNanos);
  }

  CallReport report() {
    long now = clock.monotonicNanos();
    CallReport.Builder report = CallReport.newBuilder().addAllTotals(totals.values());
    recent.forEach((account, counts) -> {
      synchronized (counts) {
        report
            .addRecentBuilder()
            .setAccount(account)
            .setRequests(counts.requests().sum(now))
            .setThrottled(counts.throttled().sum(now))
            .setOverRate(counts.overRate().sum(now))
            .setRequestBytes(counts.byteUnits().sum(now) * BYTES_UNIT);
      }
    });
    return report.build();
  }
}
