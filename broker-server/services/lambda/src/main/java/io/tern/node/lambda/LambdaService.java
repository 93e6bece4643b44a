package io.tern.node.lambda;

import io.tern.disk.ServiceStorage;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.api.ResourceResolver;
import io.tern.node.mappings.LambdaMetrics;
import io.tern.node.mappings.Mapping;
import io.tern.node.mappings.MappingMetric;
import io.tern.node.mappings.Mappings;
import io.tern.node.mappings.StreamMappings;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.service.AlertRule;
import io.tern.node.service.MetricSet;
import io.tern.node.service.NodeContext;
import io.tern.node.service.ResourceType;
import io.tern.node.service.Service;
import io.tern.node.sqs.SqsService;
import io.tern.node.streams.Streams;
import io.tern.protocols.RequestConstraints;
import io.tern.protocols.ServiceWire;
import io.tern.state.Bytes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Event source mappings: the part of Lambda that passes queues and streams to functions. */
public final class LambdaService implements Service {
  private final ServiceWire wire = LambdaProtocol.wire();
  private final NodeContext node;
  private final SqsService sqs;

  private final Mappings mappings;

  public LambdaService(NodeContext node, SqsService sqs, Streams streams) throws IOException {
    this.node = node;
    this.sqs = sqs;

    this.mappings = new Mappings(node, sqs.queues(), streams);
  }

  @Override
  public ServiceWire wire() {
    return wire;
  }

  @Override
  public Optional<ServiceStorage<?, ?, ?, ?>> storage() {
    return Optional.of(StreamMappings.STORAGE);
  }

  @Override
  public List<ResourceType<?>> resourceTypes() {
    return List.of(
        new ResourceType<>(Mapping.TYPE, mappings.directory()::list, new MappingWork(mappings)));
  }

  @Override
  public ResourceResolver resolver() {
    return new MappingResolver(mappings.directory(), node.connectors());
  }

  @Override
  public List<AlertRule> alerts() {
    return MappingMetric.ALERTS;
  }

  @Override
  public List<LeaderComponent> components() {
    return mappings.components();
  }

  @Override
  public List<MetricSet> metricSets() {
    return LambdaMetrics.declare(mappings.directory());
  }

  @Override
  public OperationHandlers operations(RequestAuthorizer authorizer, Bytes clusterKey) {
    mappings.start(sqs.api().consuming());
    OperationHandlers handlers = new OperationHandlers(wire.table().service());
    new MappingApi(node, mappings).addTo(handlers);
    new TagApi(mappings).addTo(handlers);
    return handlers
        .validated(new RequestConstraints(wire.table()))
        .and(new MappingStatsApi(mappings, authorizer, node.clock()).handlers());
  }

  /** Gives it the handlers with which it sends to failure destinations. */
  public void sendWith(OperationHandlers handlers) {
    mappings.destinations().sendWith(handlers);
  }

  @Override
  public void reset() {
    mappings.follow();
  }

  @Override
  public void close() {
    mappings.close();
  }
}
