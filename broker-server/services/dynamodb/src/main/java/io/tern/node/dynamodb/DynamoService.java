package io.tern.node.dynamodb;

import io.tern.disk.ServiceStorage;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.api.ResourceResolver;
import io.tern.node.items.ItemMachine;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.service.NodeContext;
import io.tern.node.service.ResourceType;
import io.tern.node.service.Service;
import io.tern.node.tables.TableComponent;
import io.tern.node.tables.TableDirectory;
import io.tern.node.tables.TableName;
import io.tern.protocols.OperationTable;
import io.tern.protocols.RequestConstraints;
import io.tern.protocols.ServiceWire;
import io.tern.state.Bytes;
import java.util.List;
import java.util.Optional;

/** Lease tables: the part of DynamoDB that the consumers of streams keep their leases in. */
public final class DynamoService implements Service {
  private final ServiceWire wire = DynamoProtocol.wire();
  private final NodeContext node;
  private final TableDirectory directory;
  private final TableComponent component;

  public DynamoService(NodeContext node) {
    this.node = node;
    this.directory = new TableDirectory(node);
    this.component = new TableComponent(node, directory);
  }

  @Override
  public ServiceWire wire() {
    return wire;
  }

  @Override
  public Optional<ServiceStorage<?, ?, ?, ?>> storage() {
    return Optional.of(ItemMachine.STORAGE);
  }

  @Override
  public List<ResourceType<?>> resourceTypes() {
    return List.of(new ResourceType<>(TableName.TYPE, directory::list));
  }

  @Override
  public ResourceResolver resolver() {
    return new TableResolver(directory);
  }

  @Override
  public List<LeaderComponent> components() {
    return List.of(component);
  }

  @Override
  public OperationHandlers operations(RequestAuthorizer authorizer, Bytes clusterKey) {
    OperationHandlers handlers = new OperationHandlers(wire.table().service());
    new TableApi(node, directory).addTo(handlers);
    new TableSettingsApi(directory).addTo(handlers);
    new ItemApi(node, directory).addTo(handlers);
    return handlers.validated(new RequestConstraints(wire.table()));
  }

  @Override
  public void reset() {
    component.reset();
  }

  /** For definitions files. Not the operations on items: gRPC has no place for items in errors. */
  @Override
  public List<OperationTable> grpcTables() {
    return List.of(wire.table().withoutDataEvents());
  }
}
