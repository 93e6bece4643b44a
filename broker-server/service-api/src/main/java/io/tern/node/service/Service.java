package io.tern.node.service;

import com.google.protobuf.Message;
import io.tern.disk.ServiceStorage;
import io.tern.node.api.HttpRoute;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.api.ResourceResolver;
import io.tern.node.api.Resources;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.TimedWork;
import io.tern.protocols.OperationTable;
import io.tern.protocols.ServiceWire;
import io.tern.state.Bytes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One API that a node serves, such as SQS. The node creates each service once, before Raft starts,
 * and then calls these methods in the order in which they stand here.
 */
public interface Service extends TimedWork, AutoCloseable {
  /** Creates a service. It may keep the context, but nothing in it runs yet. */
  @FunctionalInterface
  interface Factory {
    Service create(NodeContext node) throws IOException;
  }

  /** Its operations, wire protocols and error names; null if it has no AWS API. */
  default @Nullable ServiceWire wire() {
    return null;
  }

  /** The kinds of resource that it has. A type that lives within another comes after that one. */
  default List<ResourceType<?>> resourceTypes() {
    return List.of();
  }

  /** Its state machine and codec; empty if it has no replicated state of its own. */
  default Optional<ServiceStorage<?, ?, ?, ?>> storage() {
    return Optional.empty();
  }

  /** Throws if the service's limits contradict each other or the node's configuration. */
  default void checkLimits() {}

  /** Finds the resources that its actions are about, for permission checks. */
  default ResourceResolver resolver() {
    return (_, _, _) -> Resources.UNRECOGNIZED;
  }

  /** What the audit log keeps beside the target, never a secret. Empty for others' requests. */
  default Map<String, String> auditFields(Message request) {
    return Map.of();
  }

  /** What it does while this node leads a partition, and the calls that leaders answer. */
  default List<LeaderComponent> components() {
    return List.of();
  }

  /** The warnings that the overview derives from its metrics. */
  default List<AlertRule> alerts() {
    return List.of();
  }

  /**
   * Its metrics in the CloudWatch API. An AWS type with background work needs one that shows
   * failures.
   */
  default List<MetricSet> metricSets() {
    return List.of();
  }

  /** Registers its metrics. Requests are counted and timed for every service anyway. */
  default void registerMetrics(NodeMetrics metrics) {}

  /**
   * The handlers of its operations. Every request has passed its permission check before it reaches
   * one. Called once the cluster exists.
   *
   * @param authorizer for checks beyond that, as for a call that lasts
   * @param clusterKey the same secret on all nodes, for the tokens that callers carry
   */
  OperationHandlers operations(RequestAuthorizer authorizer, Bytes clusterKey);

  /**
   * What it answers on the HTTP port outside the AWS protocols.
   *
   * @param operations of all services, behind the permission check
   */
  default List<HttpRoute> routes(OperationHandlers operations) {
    return List.of();
  }

  /** The operations that the gRPC port offers. */
  default List<OperationTable> grpcTables() {
    return Optional.ofNullable(wire()).stream().map(ServiceWire::table).toList();
  }

  /** The ports are open. */
  default void started() {}

  /** In test mode, before a reset: answers the calls that wait elsewhere than at a leader. */
  default void endWaits() {}

  /**
   * In test mode, after a reset has emptied the catalogue: forgets whatever else it remembers of
   * clients' requests. It may block.
   */
  default void reset() {}

  /** The node is stopping: calls that wait should be answered now. */
  default void stopping() {}

  /** Ends its threads; the node leads no partition any more. */
  @Override
  default void close() {}
}
