package io.tern.node.cluster;

import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.catalogue.BusyPartitions;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.placement.LoadHistory;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the load of partitions for the {@link Controller}, and records the busy ones. */
final class LoadMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(LoadMonitor.class);

  private final Controller.Ports ports;
  private final LoadHistory history = new LoadHistory();
  private CompletableFuture<?> recording = CompletableFuture.completedFuture(null);

  LoadMonitor(Controller.Ports ports) {
    this.ports = ports;
  }

  /** Takes the newest loads, and returns the weights to plan with. */
  SortedMap<PartitionId, Long> weights(SortedMap<PartitionId, Long> loads) {
    history.measured(loads, TimeUnit.NANOSECONDS.toMillis(ports.clock().monotonicNanos()));
    return history.weights();
  }

  /**
   * Records the partitions that new queues avoid: busy ones, and those on crowded disks. Never
   * waits.
   */
  void record(List<PartitionId> crowded) {
    if (recording.isDone()) {
      put(
          BusyPartitions.attributes(
              Stream.concat(history.busy().stream(), crowded.stream()).toList()));
    }
  }

  /** After a failure the next round finds the same difference. */
  private void put(SortedMap<String, String> busy) {
    Optional<ResourceDefinition> known = ports.mirror().resource(BusyPartitions.KEY);
    if (!busy.equals(known.map(ResourceDefinition::attributes).orElseGet(TreeMap::new))) {

      long revision = known.map(ResourceDefinition::revision).orElse(0L);
      recording =
          ports
              .sender()
              .send(PartitionId.CATALOGUE, new PutResource(BusyPartitions.KEY, revision, busy))
              .thenAccept(reply -> {
                if (reply instanceof Reply.Done) {
                  LOG.info(
                      "busy partitions changed partitions={}", String.join(",", busy.keySet()));
                }
              });
    }
  }
}
