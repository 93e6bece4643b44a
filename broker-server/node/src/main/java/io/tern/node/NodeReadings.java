package io.tern.node;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.cluster.ReplicaReadings;
import io.tern.node.config.PeriodicTask;
import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.partition.PartitionRouter;
import io.tern.node.partition.Tenants;
import io.tern.node.raft.RaftNode;
import io.tern.state.limits.Limits;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Reads the metrics of tenants and replicas every few seconds, on a thread of its own; a page of
 * metrics then only prints them. The node starts and closes it.
 */
public final class NodeReadings implements AutoCloseable {
  private final Path data;
  private final NodeMetrics metrics;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("readings").factory());

  public NodeReadings(Path data, NodeMetrics metrics) {
    this.data = data;
    this.metrics = metrics;
  }

  /** Begins to read what these parts of the node know. */
  public void start(
      CatalogueMirror mirror, PartitionRouter router, RaftNode raft, Tenants tenants) {

    metrics.gauge(MeterName.QUEUES, mirror::queues);
    metrics.gauge(MeterName.PARTITIONS_DEFINED, () -> mirror.cluster().partitions().size());
    metrics.gauge(MeterName.PARTITIONS_LED, () -> router.leading().size());
    metrics.gauge(MeterName.DISK_FREE, () -> data.toFile().getUsableSpace());
    metrics.gauge(MeterName.DISK_SIZE, () -> data.toFile().getTotalSpace());
    tenants.show(metrics);
    ReplicaReadings ofPartitions = new ReplicaReadings(raft, router::term, metrics.partitions());
    PeriodicTask.start(
        thread,
        "reading the metrics",
        Limits.METERS_MILLIS,
        () -> {
          tenants.read();
          ofPartitions.read();
        });
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
