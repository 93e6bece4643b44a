package io.tern.node.streams;

import io.tern.node.metrics.ResourceMeters;
import io.tern.node.metrics.ResourceMeters.Reading;
import io.tern.node.metrics.ResourceSamples;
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
  private final ResourceSamples samples;

  StreamMeters(NodeContext node) {
    this.router = node.router();
    this.samples = node.metrics().resourceSamples();
    this.meters =
        node.metrics()
            .resources(List.of("region", "account", "stream"), StreamStatsLimits.METERED_STREAMS);
  }

  /** Where requests count their records. */
  public StreamTraffic of(KinesisStream stream) {
    return traffic.computeIfAbsent(stream.id(), _ -> new StreamTraffic(samples, stream.id()));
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
            StreamMetric.INCOMING_RECORDS.count(counts.incomingRecords()),
            StreamMetric.INCOMING_BYTES.count(counts.incomingBytes()),
            StreamMetric.OUTGOING_RECORDS.count(counts.outgoingRecords()),
            StreamMetric.OUTGOING_BYTES.count(counts.outgoingBytes()),
            StreamMetric.THROTTLED_RECORDS.count(counts.throttledRecords()),
            StreamMetric.FAILED_RECORDS.count(counts.failedRecords()),
            StreamMetric.ITERATOR_AGE.max(counts.ageMillis() / 1_000.0),
            StreamMetric.ITERATOR_AGE_RATIO.max(ageRatio),
            StreamMetric.STORED_BYTES.sum(storedBytes),
            StreamMetric.OPEN_SHARDS.sum(leadsCatalogue ? stream.openShards().size() : 0),
            StreamMetric.UPDATING.sum(isUpdating ? 1 : 0)));
  }
}
