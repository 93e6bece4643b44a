package io.tern.node.cloudwatch;

import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.service.Service;
import io.tern.proto.cloudwatch.PutMetricDataRequest;
import io.tern.proto.cloudwatch.PutMetricDataResult;
import io.tern.protocols.OperationTable;
import io.tern.protocols.ServiceWire;
import io.tern.protocols.TernException;
import io.tern.state.Bytes;
import io.tern.state.limits.ErrorCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** CloudWatch's PutMetricData: a call passes the permission check, and its metrics are dropped. */
public final class CloudWatchService implements Service {
  private static final int NAMESPACE_CHARACTERS = 255;

  private final ServiceWire wire = CloudWatchProtocol.wire();

  @Override
  public ServiceWire wire() {
    return wire;
  }

  @Override
  public OperationHandlers operations(RequestAuthorizer authorizer, Bytes clusterKey) {
    OperationHandlers handlers = new OperationHandlers(wire.table().service());
    handlers.add("PutMetricData", PutMetricDataRequest.class, CloudWatchService::drop);
    return handlers.validated(request -> validate((PutMetricDataRequest) request));
  }

  @Override
  public List<OperationTable> grpcTables() {
    return List.of();
  }

  private static CompletableFuture<Message> drop(Caller caller, PutMetricDataRequest request) {
    return CompletableFuture.completedFuture(PutMetricDataResult.getDefaultInstance());
  }

  /** Runs before the permission check, which compares the namespace with patterns. */
  private static void validate(PutMetricDataRequest request) {
    String namespace = request.getNamespace();
    if (namespace.isEmpty()) {
      throw new TernException(ErrorCode.MISSING_PARAMETER, "The parameter Namespace is required.");
    }
    if (namespace.length() > NAMESPACE_CHARACTERS || namespace.startsWith(":")) {
      throw new TernException(
          ErrorCode.INVALID_PARAMETER_VALUE,
          "The parameter Namespace must have at most %d characters and not start with a colon."
              .formatted(NAMESPACE_CHARACTERS));
    }
  }
}
