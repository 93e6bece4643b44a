package io.tern.node.streams;

import io.tern.node.metrics.ResourceMeters;
import io.tern.node.metrics.ResourceMeters.Kind;
import io.tern.node.metrics.ResourceMeters.Reading;
import io.tern.node.metrics.ResourceMeters.Value;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.partition.PartitionRouter;
import io.tern.node.service.NodeContext;
import io.tern.proto.streams.ShardState;
import io.tern.proto.streams.StreamDefinition;
import io.tern.state.PartitionId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The metrics of streams. Traffic is counted by the node that serves the client, sizes by the
 * leader of each shard, and definitions by the catalogue's leader, so sums count nothing twice.
 */
public final class StreamMeters {
  /** Outweighs any traffic, so that an alert can name its stream. */
  private static final long TROUBLE_WEIGHT = 1L << 56;

  /** A reader this far through the retention period counts as trouble. */
  private static final double TROUBLE_AGE_RATIO = 0.5;

  /** By the id of the stream; {@link #show} removes deleted streams. */
  private final Map<Long, StreamTraffic> traffic = new ConcurrentHashMap<>();

  private final PartitionRouter router;
  private final ResourceMeters meters;

  StreamMeters(NodeContext node) {
    this.router = node.router();
    this.meters =
        node.metrics()
            .resources(List.of("region", "account", "stream"), StreamStatsLimits.METERED_STREAMS);
  }

  /** Where requests count their records. */
  public StreamTraffic of(KinesisStream stream) {
    return traffic.computeIfAbsent(stream.id(), _ -> new StreamTraffic());
  }

  /** Brings the meters up to date, and forgets the streams that are not among these. */
  void show(List<KinesisStream> all) {
    traffic.keySet().retainAll(all.stream().map(KinesisStream::id).collect(Collectors.toSet()));
    Map<Long, Long> storedBytes = new HashMap<>();
    for (LeaderTerm term : router.leading()) {
      if (!term.partition().isCatalogue()) {
        for (ShardState shard : term.leaderTask(ShardLeader.class).shards().values()) {
          storedBytes.merge(shard.getStream(), shard.getStoredBytes(), Long::sum);
        }
      }
    }
    boolean leadsCatalogue = router.term(PartitionId.CATALOGUE).isPresent();
    meters.show(
        all.stream()
            .map(stream ->
                reading(stream, storedBytes.getOrDefault(stream.id(), 0L), leadsCatalogue))
            .toList());
  }

  private Reading reading(KinesisStream stream, long storedBytes, boolean leadsCatalogue) {
    StreamTraffic.Counts counts = of(stream).take();
    double ageRatio =
        (double) counts.ageMillis()
            / TimeUnit.HOURS.toMillis(stream.definition().getRetentionHours());
    boolean isUpdating =
        leadsCatalogue && stream.definition().getPhase() != StreamDefinition.Phase.ACTIVE;
    long weight = storedBytes + counts.incomingBytes() + counts.outgoingBytes();
    StreamName name = stream.name();
    return new Reading(
        List.of(name.region(), name.account(), name.name()),
        isUpdating || ageRatio > TROUBLE_AGE_RATIO ? TROUBLE_WEIGHT : weight,
        List.of(
            new Value(StreamMetric.INCOMING_RECORDS, Kind.COUNT, (double) counts.incomingRecords()),
            new Value(StreamMetric.INCOMING_BYTES, Kind.COUNT, (double) counts.incomingBytes()),
            new Value(StreamMetric.OUTGOING_RECORDS, Kind.COUNT, (double) counts.outgoingRecords()),
            new Value(StreamMetric.OUTGOING_BYTES, Kind.COUNT, (double) counts.outgoingBytes()),
            new Value(
                StreamMetric.THROTTLED_RECORDS, Kind.COUNT, (double) counts.throttledRecords()),
            new Value(StreamMetric.FAILED_RECORDS, Kind.COUNT, (double) counts.failedRecords()),
            new Value(StreamMetric.ITERATOR_AGE, Kind.MAX, counts.ageMillis() / 1_000.0),
            new Value(StreamMetric.ITERATOR_AGE_RATIO, Kind.MAX, ageRatio),
            new Value(StreamMetric.STORED_BYTES, Kind.SUM, (double) storedBytes),
            new Value(
                StreamMetric.OPEN_SHARDS,
                Kind.SUM,
                leadsCatalogue ? stream.openShards().size() : 0),
            new Value(StreamMetric.UPDATING, Kind.SUM, isUpdating ? 1 : 0)));
  }
}
