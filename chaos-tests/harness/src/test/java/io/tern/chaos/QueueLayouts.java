package io.tern.chaos;

import io.tern.client.TernClient;
import io.tern.proto.console.ConsoleGrpc;
import io.tern.proto.console.GetQueuePlacementRequest;
import io.tern.proto.console.PlaceQueueRequest;
import io.tern.proto.console.PlacedPart;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Asks where queues are, and moves them as an operator does. */
public final class QueueLayouts implements AutoCloseable {
  private final TernClient client;

  public QueueLayouts(ClusterClients clients, Collection<String> grpcTargets) {
    client = clients.tern(grpcTargets);
  }

  /** The state of each part, by its partition. */
  public Map<Integer, PlacedPart.State> states(String queue) {
    GetQueuePlacementRequest request =
        GetQueuePlacementRequest.newBuilder().setQueueUrl(queue).build();
    return client.call(ConsoleGrpc.getGetQueuePlacementMethod(), request).getPartsList().stream()
        .collect(Collectors.toMap(PlacedPart::getPartition, PlacedPart::getState));
  }

  /** The partitions that take the queue's new messages. */
  public Set<Integer> open(String queue) {
    return states(queue).entrySet().stream()
        .filter(part -> part.getValue() == PlacedPart.State.OPEN)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** This also pins the queue. */
  public void move(String queue, Set<Integer> partitions) {
    PlaceQueueRequest request =
        PlaceQueueRequest.newBuilder().setQueueUrl(queue).addAllPartitions(partitions).build();
    var _ = client.call(ConsoleGrpc.getPlaceQueueMethod(), request);
  }

  @Override
  public void close() {
    client.close();
  }
}
