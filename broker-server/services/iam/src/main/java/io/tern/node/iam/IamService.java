package io.tern.node.iam;

import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.api.ResourceResolver;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.WallClock;
import io.tern.node.service.Service;
import io.tern.node.users.AccessEditor;
import io.tern.proto.iam.IamGrpc;
import io.tern.protocols.OperationTable;
import io.tern.protocols.RequestConstraints;
import io.tern.protocols.ServiceWire;
import io.tern.state.Bytes;
import io.tern.state.limits.ApiError;
import io.tern.state.limits.ErrorCode;
import java.util.List;
import java.util.Map;

/**
 * IAM: AWS's API for the users, keys, groups, roles, policies and identity providers that access
 * files and commands manage too. They are objects of the catalogue, so it has no state of its own.
 *
 * @param ownAccount the cluster's own
 */
public record IamService(
    AccessEditor editor, CatalogueMirror mirror, String ownAccount, WallClock clock)
    implements Service {
  static final String NAME = "iam";

  private static final OperationTable OPERATIONS =
      OperationTable.of(IamGrpc.getServiceDescriptor());

  @Override
  public ServiceWire wire() {
    return ServiceWire.query(OPERATIONS)
        .withErrors(
            Map.<ErrorCode, ApiError>of(
                ErrorCode.VALIDATION_EXCEPTION, ErrorCode.VALIDATION_ERROR,
                ErrorCode.SNS_INVALID_PARAMETER, ErrorCode.VALIDATION_ERROR,
                ErrorCode.UNSUPPORTED_OPERATION, ErrorCode.INVALID_ACTION,
                ErrorCode.OVER_LIMIT, IamError.LIMIT_EXCEEDED,
                ErrorCode.REQUEST_THROTTLED, ErrorCode.THROTTLING,
                ErrorCode.THROTTLED, ErrorCode.THROTTLING));
  }

  @Override
  public ResourceResolver resolver() {
    return new IamResolver(editor, ownAccount);
  }

  @Override
  public OperationHandlers operations(RequestAuthorizer authorizer, Bytes clusterKey) {
    IamHandlers handlers = new IamHandlers(editor, clock);
    UserApi.addTo(handlers);
    new KeyApi(mirror.keyring(), mirror.resources()).addTo(handlers);
    GroupApi.addTo(handlers);
    RoleApi.addTo(handlers);
    PolicyApi.addTo(handlers);
    AttachmentApi.addTo(handlers);
    InlinePolicyApi.addTo(handlers);
    new ProviderApi(ownAccount).addTo(handlers);
    TagApi.addTo(handlers);
    AbsentApi.addTo(handlers);
    return handlers
        .table()
        .validated(new RequestConstraints(OPERATIONS))
        .validated(request -> new Parameters(request).check());
  }

  @Override
  public List<OperationTable> grpcTables() {
    return List.of();
  }
}
