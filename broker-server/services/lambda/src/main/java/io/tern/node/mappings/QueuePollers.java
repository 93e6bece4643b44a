package io.tern.node.mappings;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.memory.DeliveryHealth;
import io.tern.node.outbound.ConnectorHealth;
import io.tern.node.partition.LeaderTask;
import io.tern.proto.console.ReaderStats;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.QueueDefinition;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/** Runs the pollers that are assigned to one partition, during one term. */
final class QueuePollers implements LeaderTask {
  private final PartitionId partition;
  private final CatalogueMirror mirror;
  private final MappingDirectory directory;
  private final CompletableFuture<QueuePoller.Ports> ports;
  private Map<Long, QueuePoller> pollers = Map.of();
  private boolean isClosed;

  /**
   * @param ports complete once the node serves requests
   */
  QueuePollers(
      PartitionId partition,
      CatalogueMirror mirror,
      MappingDirectory directory,
      CompletableFuture<QueuePoller.Ports> ports) {
    this.partition = partition;
    this.mirror = mirror;
    this.directory = directory;
    this.ports = ports;
  }

  /** Starts, replaces and stops pollers as the mirror says now. */
  synchronized void follow() {
    if (isClosed || !ports.isDone()) {
      return;
    }
    Map<Long, QueuePoller> obsolete = new HashMap<>(pollers);
    Map<Long, QueuePoller> next = new HashMap<>();
    for (Mapping mapping : directory.all()) {
      QueueDefinition queue = mapping.queue().flatMap(mirror::find).orElse(null);
      if (queue == null || !mirror.cluster().runnerOf(queue).equals(partition)) {
        continue;
      }
      QueuePoller poller = obsolete.remove(mapping.id());
      if (poller == null) {
        poller = start(mapping, queue, shared(mapping));
      } else if (!poller.mapping().equals(mapping)
          || !hasSameSettings(poller.queue(), queue)
          || poller.isOutdated()) {
        QueuePoller earlier = poller;
        poller = start(mapping, queue, earlier.shared());
        earlier.stopReceiving();
      }
      next.put(mapping.id(), poller);
    }
    obsolete.values().forEach(QueuePoller::stop);
    pollers = next;
  }

  /** A move of the queue is no reason to interrupt a receive, which follows it by itself. */
  private static boolean hasSameSettings(QueueDefinition one, QueueDefinition other) {
    return one.queue().equals(other.queue())
        && one.attributes().equals(other.attributes())
        && one.tags().equals(other.tags());
  }

  private QueuePoller.Shared shared(Mapping mapping) {
    QueuePoller.Ports node = ports.resultNow();
    return new QueuePoller.Shared(
        new Concurrency(node.calls(), node.clock()),
        new DeliveryHealth(),
        new ConnectorHealth(
            node.clock(),
            problem ->
                mapping
                    .connector()
                    .warn(
                        "a mapping could not process messages, which stay in their queue",
                        "source=" + mapping.sourceArn(),
                        problem)),
        new AtomicReference<>(""));
  }

  private QueuePoller start(Mapping mapping, QueueDefinition queue, QueuePoller.Shared shared) {
    QueuePoller poller = new QueuePoller(mapping, queue, ports.resultNow(), shared);
    poller.start();
    return poller;
  }

  /** By the mapping's id. */
  synchronized Map<Long, ReaderStats> stats() {
    Map<Long, ReaderStats> stats = new HashMap<>();
    pollers.forEach((id, poller) -> stats.put(id, poller.shared().status().stats()));
    return stats;
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    pollers.values().forEach(QueuePoller::handOver);
    pollers = Map.of();
  }
}
