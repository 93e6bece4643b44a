package io.tern.node.series;

import io.tern.node.api.Replies;
import io.tern.node.metricmath.SeriesName;
import io.tern.node.metrics.Metric;
import io.tern.node.metricstore.MetricMachine;
import io.tern.node.outbound.ConnectorHealth;
import io.tern.node.partition.Reserve;
import io.tern.node.service.AlertRule;
import io.tern.node.service.NodeContext;
import io.tern.proto.metrics.IndexRow;
import io.tern.proto.metrics.MetricCommand;
import io.tern.proto.metrics.PointWrite;
import io.tern.protocols.TernException;
import io.tern.state.Command;
import io.tern.state.Reply;
import io.tern.state.limits.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes to the metric store from any node, and counts what is dropped. */
public final class MetricWriter {
  private static final Logger LOG = LoggerFactory.getLogger(MetricWriter.class);
  private static final Metric DROPPED =
      new Metric(
          "cloudwatch_dropped_points",
          "Metric data that this node has accepted or collected and could not store");

  private static final Metric NO_ROOM =
      new Metric(
          "cloudwatch_dropped_points_no_room",
          "The part of that data which met a limit, or full disks or memory");

  public static final List<AlertRule> ALERTS =
      List.of(
          new AlertRule(
              "TernMetricsDropped",
              NO_ROOM,
              0,
              AlertRule.ON_INCREASE,
              "CloudWatch metrics",
              "CloudWatch metric data has been dropped.",
              "The node's log says why. Run \"tern alarm list\" to see whether alarms lack data."));

  private final NodeContext node;
  private final WatchedSeries watched;
  private final Drops markers = new Drops();
  private final AtomicLong dropped = new AtomicLong();
  private final AtomicLong withoutRoom = new AtomicLong();
  private final ConnectorHealth drops;

  public MetricWriter(NodeContext node, WatchedSeries watched) {
    this.watched = watched;
    this.node = node;
    this.drops =
        new ConnectorHealth(
            node.clock(), reason -> LOG.warn("CloudWatch metric data is dropped: {}", reason));
    node.metrics().counter(DROPPED, dropped, AtomicLong::doubleValue);
    node.metrics().counter(NO_ROOM, withoutRoom, AtomicLong::doubleValue);
  }

  /**
   * Completes when custom points are committed or dropped. It fails only if the partition has no
   * leader.
   */
  public CompletableFuture<Void> put(String account, List<PointWrite> points) {
    Set<WatchedSeries.Watch> watches = watched.all();
    List<CompletableFuture<Void>> sent = new ArrayList<>();
    PointPacker ofAlarms =
        new PointPacker(
            account, command -> sent.add(put(command.toBuilder().setWatched(true).build())));
    PointPacker others = new PointPacker(account, command -> sent.add(put(command)));
    for (PointWrite point : points) {
      IndexRow index = point.getIndex();
      boolean isWatched =
          watches.contains(
              new WatchedSeries.Watch(
                  index.getRegion(), account, SeriesName.of(index.getMetric())));
      (isWatched ? ofAlarms : others).add(point);
    }
    ofAlarms.flush();
    others.flush();
    return CompletableFuture.allOf(sent.toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<Void> put(MetricCommand command) {
    return send(
            MetricMachine.STORAGE.command(command),
            command.getWatched() ? Reserve.CUSTOM_METRICS : null)
        .thenCompose(reply -> {
          int lost =
              reply instanceof Reply.Rejected
                  ? command.getPointsCount()
                  : MetricMachine.STORAGE.reply(reply, Replies::unexpected).getDropped();
          if (lost == 0) {
            return CompletableFuture.completedFuture(null);
          }
          String reason =
              reply instanceof Reply.Rejected rejected
                  ? rejected.detail()
                  : "the account "
                      + command.getAccount()
                      + ", or the cluster, has reached a limit on custom series or their bytes";
          drop(lost, reason);
          // If this fails, the collector tries again.
          return store(markers.add(command)).exceptionally(_ -> null);
        });
  }

  private CompletableFuture<Void> store(List<PointWrite> some) {
    if (some.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    return apply(
            MetricMachine.STORAGE.command(MetricCommand.newBuilder().addAllPoints(some).build()),
            /* isForAlarms= */ true)
        .thenRun(() -> markers.stored(some));
  }

  WatchedSeries watched() {
    return watched;
  }

  Drops markers() {
    return markers;
  }

  /** Blocks, and throws unless the command has been applied. One for alarms may use the reserve. */
  void commit(Command command, boolean isForAlarms) {
    await(apply(command, isForAlarms));
  }

  /** The same for all markers that are not stored yet. */
  void commitMarkers() {
    await(store(markers.unstored()));
  }

  private static void await(CompletableFuture<?> applied) {
    try {
      var _ = applied.join();
    } catch (CompletionException failure) {
      throw failure.getCause() instanceof TernException refusal ? refusal : failure;
    }
  }

  private CompletableFuture<?> apply(Command command, boolean isForAlarms) {
    return send(command, isForAlarms ? Reserve.OWN_METRICS : null)
        .orTimeout(Limits.CALL_MILLIS, TimeUnit.MILLISECONDS)
        .thenApply(reply -> MetricMachine.STORAGE.reply(reply, Replies::unexpected));
  }

  private CompletableFuture<Reply> send(Command command, @Nullable Reserve share) {
    return (share == null ? node.router() : share.through(node.router()))
        .send(MetricMachine.HOME, command);
  }

  /** Counts data for which there was no room, and so raises the alert. */
  void drop(long points, String reason) {
    withoutRoom.addAndGet(points);
    ignore(points, reason);
  }

  /** Counts data that no alarm could have read. */
  public void ignore(long points, String reason) {
    if (points > 0) {
      dropped.addAndGet(points);
      warn(reason);
    }
  }

  /** Logs at most once a minute. */
  void warn(String reason) {
    drops.failed(reason);
  }
}
