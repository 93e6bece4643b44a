package io.tern.node.sts;

import io.tern.node.access.AccessDirectory;
import io.tern.node.access.WebIdentities;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.api.ResourceResolver;
import io.tern.node.service.NodeContext;
import io.tern.node.service.Service;
import io.tern.protocols.OperationTable;
import io.tern.protocols.ServiceWire;
import io.tern.state.Bytes;
import java.util.List;

/** STS: temporary credentials for roles. It stores nothing; sessions are signed tokens. */
public record StsService(NodeContext node, AccessDirectory access, WebIdentities identities)
    implements Service {

  @Override
  public ServiceWire wire() {
    return ServiceWire.sts();
  }

  @Override
  public ResourceResolver resolver() {
    return new RoleResolver(access);
  }

  @Override
  public OperationHandlers operations(RequestAuthorizer authorizer, Bytes clusterKey) {
    return StsApi.table(clusterKey, access, identities, authorizer, node.clock().real());
  }

  @Override
  public List<OperationTable> grpcTables() {
    return List.of();
  }
}
