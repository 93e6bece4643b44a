package io.tern.node.applications;

import io.tern.node.applications.ApplicationFinder.Match;
import io.tern.node.metrics.ResourceMeters;
import io.tern.node.metrics.ResourceMeters.Reading;
import io.tern.node.service.NodeContext;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.StreamName;
import io.tern.proto.console.ApplicationLag;
import io.tern.proto.console.ShardLag;
import io.tern.state.PartitionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The metrics of consumer lag. Only the catalogue's leader measures and shows them. The longer a
 * measurement takes, the longer it pauses before the next.
 */
final class LagMeters {
  /** Those that are closest to losing records get the series, so that an alert can name them. */
  private static final double WEIGHT_OF_RETENTION = 1e9;

  private record Readings(List<Reading> applications, List<Reading> shards) {
    static final Readings NONE = new Readings(List.of(), List.of());
  }

  private final ApplicationFinder finder;
  private final NodeContext node;
  private final ResourceMeters applicationMeters;
  private final ResourceMeters shardMeters;
  private volatile Readings newest = Readings.NONE;
  private volatile long dueMillis;

  LagMeters(ApplicationFinder finder) {
    this.finder = finder;
    this.node = finder.streams().node();
    this.applicationMeters =
        node.metrics()
            .resources(
                List.of("region", "account", "stream", "application"),
                LagLimits.METERED_APPLICATIONS);
    this.shardMeters =
        node.metrics()
            .resources(
                List.of("region", "account", "stream", "application", "shard"),
                LagLimits.METERED_SHARDS);
    this.dueMillis = nowMillis();
  }

  /** Brings the meters up to date with the newest measurement. */
  void show() {
    if (node.router().term(PartitionId.CATALOGUE).isEmpty()) {
      newest = Readings.NONE;
    }
    Readings shown = newest;
    applicationMeters.show(shown.applications());
    shardMeters.show(shown.shards());
  }

  /** Without checkpoint tables and registered consumers, this asks no partition. */
  CompletableFuture<?> measureIfDue() {
    long beganMillis = nowMillis();
    if (beganMillis < dueMillis) {
      return CompletableFuture.completedFuture(null);
    }
    Readings readings = new Readings(new ArrayList<>(), new ArrayList<>());
    return finder
        .inAvailable(finder.checkpointTables(), node.timer())
        .thenCompose(found ->
            measure(
                found.values().stream().flatMap(List::stream).filter(Match::isCertain).toList(),
                readings))
        .thenRun(() -> {
          newest = readings;
          dueMillis =
              nowMillis()
                  + Math.min(
                      LagLimits.PAUSE_FACTOR * (nowMillis() - beganMillis),
                      LagLimits.LONGEST_PAUSE_MILLIS);
        });
  }

  private CompletableFuture<Void> measure(List<Match> matches, Readings readings) {
    Set<Long> read = matches.stream().map(Match::stream).collect(Collectors.toSet());
    return InTurn.all(
        finder.streams().directory().all().stream()
            .filter(each -> read.contains(each.id()) || each.definition().getConsumersCount() > 0)
            .toList(),
        stream ->
            StreamLag.of(finder.streams(), stream, node.timer())
                .thenCompose(lag -> lag.measureAll(matches, _ -> true))
                .thenAccept(result ->
                    result.getApplicationsList().forEach(lag -> add(readings, stream, lag))));
  }

  private static void add(Readings readings, KinesisStream stream, ApplicationLag lag) {
    if (!lag.hasRecords()) {
      return;
    }
    StreamName name = stream.name();
    double retentionMillis =
        (double) TimeUnit.HOURS.toMillis(stream.definition().getRetentionHours());
    double ratio = lag.getBehindMillis() / retentionMillis;
    readings
        .applications()
        .add(
            new Reading(
                List.of(name.region(), name.account(), name.name(), lag.getName()),
                (long) (WEIGHT_OF_RETENTION * ratio),
                List.of(
                    LagMetric.RECORDS.sum(lag.getRecords()),
                    LagMetric.SECONDS.max(lag.getBehindMillis() / 1_000.0),
                    LagMetric.RATIO.max(ratio))));
    for (ShardLag shard : lag.getShardsList()) {
      if (shard.hasBehindMillis() && shard.getState() != ShardLag.State.FINISHED) {
        readings
            .shards()
            .add(
                new Reading(
                    List.of(
                        name.region(),
                        name.account(),
                        name.name(),
                        lag.getName(),
                        shard.getShardId()),
                    (long) (WEIGHT_OF_RETENTION * shard.getBehindMillis() / retentionMillis),
                    List.of(
                        LagMetric.SHARD_RECORDS.sum(shard.getRecords()),
                        LagMetric.SHARD_SECONDS.max(shard.getBehindMillis() / 1_000.0))));
      }
    }
  }

  private long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(node.clock().monotonicNanos());
  }
}
