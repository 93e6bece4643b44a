package io.tern.node.webhooks;

import io.tern.node.access.WebhookIdentities;
import io.tern.node.api.HttpRoute;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.api.ResourceResolver;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.service.AlertRule;
import io.tern.node.service.NodeContext;
import io.tern.node.service.ResourceType;
import io.tern.node.service.Service;
import io.tern.proto.webhooks.WebhooksGrpc;
import io.tern.protocols.OperationTable;
import io.tern.protocols.ServiceWire;
import io.tern.state.Bytes;
import java.util.List;

/** Webhooks: their API, and the route that senders post to. They exist only in the catalogue. */
public final class WebhookService implements Service {
  static final String NAME = "webhooks";
  static final int NUMBER = 5;

  private final ServiceWire wire =
      ServiceWire.json11(OperationTable.of(WebhooksGrpc.getServiceDescriptor()));
  private final NodeContext node;
  private final WebhookIdentities identities;
  private final WebhookDirectory directory;
  private final WebhookTraffic traffic;

  public WebhookService(NodeContext node, WebhookIdentities identities) {
    this.node = node;
    this.identities = identities;
    this.directory = new WebhookDirectory(node);
    this.traffic = new WebhookTraffic(node, directory);
  }

  @Override
  public ServiceWire wire() {
    return wire;
  }

  @Override
  public List<ResourceType<?>> resourceTypes() {
    return List.of(
        new ResourceType<>(
            WebhookName.TYPE, directory::list, new WebhookWork(node, directory, traffic)));
  }

  @Override
  public ResourceResolver resolver() {
    return new WebhookResolver(node.directory());
  }

  @Override
  public List<AlertRule> alerts() {
    return WebhookMetric.ALERTS;
  }

  @Override
  public List<LeaderComponent> components() {
    return List.of(traffic);
  }

  @Override
  public OperationHandlers operations(RequestAuthorizer authorizer, Bytes clusterKey) {
    return new WebhookApi(node, directory, traffic, authorizer).handlers();
  }

  @Override
  public List<HttpRoute> routes(OperationHandlers operations) {
    return List.of(new WebhookRoute(node, directory, traffic, identities, operations));
  }
}
