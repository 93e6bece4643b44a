package io.tern.node.firehose;

import io.tern.disk.ServiceStorage;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.Protections;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.api.ResourceResolver;
import io.tern.node.deliverystreams.DeliveryStreamDirectory;
import io.tern.node.deliverystreams.DeliveryStreamName;
import io.tern.node.deliverystreams.FirehoseError;
import io.tern.node.destinations.Destinations;
import io.tern.node.kinesis.KinesisService;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.service.AlertRule;
import io.tern.node.service.MetricSet;
import io.tern.node.service.NodeContext;
import io.tern.node.service.ResourceType;
import io.tern.node.service.Service;
import io.tern.proto.firehose.FirehoseGrpc;
import io.tern.protocols.OperationTable;
import io.tern.protocols.ServiceWire;
import io.tern.state.Bytes;
import io.tern.state.limits.ErrorCode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Amazon Data Firehose: delivery streams, which load records into buckets and other servers. */
public final class FirehoseService implements Service {
  private final ServiceWire wire =
      ServiceWire.json11(OperationTable.of(FirehoseGrpc.getServiceDescriptor()))
          .withErrors(Map.of(ErrorCode.SERVICE_UNAVAILABLE, FirehoseError.UNAVAILABLE));
  private final DeliveryStreams deliveryStreams;

  public FirehoseService(NodeContext node, KinesisService kinesis) throws IOException {
    this.deliveryStreams = new DeliveryStreams(kinesis.streams(), new Destinations(node));
  }

  /** For topics, which write to them, and for the console. */
  public DeliveryStreams deliveryStreams() {
    return deliveryStreams;
  }

  @Override
  public ServiceWire wire() {
    return wire;
  }

  @Override
  public Optional<ServiceStorage<?, ?, ?, ?>> storage() {
    return Optional.of(DeliveryStreamDirectory.STORAGE);
  }

  @Override
  public List<ResourceType<?>> resourceTypes() {
    return List.of(
        new ResourceType<>(
            DeliveryStreamName.TYPE,
            deliveryStreams.directory()::list,
            new DeliveryStreamWork(deliveryStreams)));
  }

  @Override
  public ResourceResolver resolver() {
    return new DeliveryStreamResolver(deliveryStreams.directory());
  }

  @Override
  public List<AlertRule> alerts() {
    return FirehoseMeters.ALERTS;
  }

  @Override
  public List<LeaderComponent> components() {
    return List.of(deliveryStreams.readers(), deliveryStreams);
  }

  @Override
  public List<MetricSet> metricSets() {
    return List.of(FirehoseMetrics.declare(deliveryStreams.directory()));
  }

  @Override
  public OperationHandlers operations(RequestAuthorizer authorizer, Bytes clusterKey) {
    OperationHandlers handlers = new OperationHandlers(wire.table().service());
    new DeliveryStreamApi(deliveryStreams).addTo(handlers);
    Protections protections = deliveryStreams.streams().node().directory().protections();
    new SettingsApi(deliveryStreams.directory(), protections).addTo(handlers);
    new PutApi(deliveryStreams.buffers(), protections).addTo(handlers);
    return handlers
        .validated(new RequestChecks(wire.table()))
        .and(new DeliveryStreamStatsApi(deliveryStreams, authorizer).handlers());
  }

  @Override
  public void reset() {
    deliveryStreams.readers().follow();
  }

  @Override
  public void close() {
    deliveryStreams.destinations().close();
  }
}
