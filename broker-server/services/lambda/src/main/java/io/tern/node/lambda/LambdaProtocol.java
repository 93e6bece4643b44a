package io.tern.node.lambda;

import com.google.protobuf.Message;
import io.tern.proto.lambda.LambdaGrpc;
import io.tern.protocols.Decoded;
import io.tern.protocols.Operation;
import io.tern.protocols.OperationTable;
import io.tern.protocols.RestJson;
import io.tern.protocols.ServiceWire;
import io.tern.protocols.SpokenErrors;
import io.tern.protocols.TernException;
import io.tern.protocols.WireProtocol;
import io.tern.protocols.WireRequest;
import io.tern.protocols.WireResponse;
import io.tern.state.limits.ApiError;
import io.tern.state.limits.ErrorCode;
import java.util.List;
import java.util.Set;

/**
 * Lambda's REST API: the method and the path choose the operation, and its parameters are in the
 * path, the query string and a JSON body. Only event source mappings and their tags are supported.
 */
public final class LambdaProtocol implements WireProtocol {

  /** The errors whose text is under "Message". All others have it under "message". */
  private static final Set<String> CAPITALIZED =
      Set.of("ResourceNotFoundException", "AccessDeniedException", "ServiceException");

  private final OperationTable operations;

  private LambdaProtocol(OperationTable operations) {
    this.operations = operations;
  }

  /** How event source mappings are managed. */
  public static ServiceWire wire() {
    OperationTable table = OperationTable.of(LambdaGrpc.getServiceDescriptor());
    return ServiceWire.of(table, new LambdaProtocol(table));
  }

  /** A request with another path comes here too if it is signed for Lambda. */
  @Override
  public boolean claims(WireRequest request) {
    return request.path().startsWith("/2015-03-31/")
        || request.path().startsWith("/2017-03-31/tags/");
  }

  @Override
  public String label() {
    return "rest-json";
  }

  @Override
  public Decoded decode(WireRequest request) {
    LambdaRoute route =
        LambdaRoute.of(request)
            .orElseThrow(() -> unsupported(request.method() + " " + request.path()));
    Operation operation = operations.byAction(route.operation());
    if (operation == null) {
      throw unsupported(route.operation());
    }
    return new Decoded(this, operation, RestJson.read(request, operation, route.label()), null);
  }

  private static TernException unsupported(String what) {
    return new TernException(
        ErrorCode.UNSUPPORTED_OPERATION,
        "Tern does not support "
            + what
            + ": it does not run functions, and has only Lambda's event source mappings.");
  }

  @Override
  public WireResponse render(Operation operation, Message response, String requestId) {
    List<WireResponse.Header> headers = List.of(WireResponse.requestId(requestId));
    if (!operation.hasResult()) {
      return new WireResponse(204, "", headers, new byte[0]);
    }

    boolean onlyReads = operation.name().startsWith("Get") || operation.name().startsWith("List");
    return RestJson.answer(onlyReads ? 200 : 202, operation, response, requestId);
  }

  @Override
  public WireResponse renderError(TernException error, String requestId) {
    ApiError code = SpokenErrors.JSON.of(error.code());
    String type = code == ErrorCode.INTERNAL_FAILURE ? "ServiceException" : code.shape();
    // The REST APIs keep the status 403 where the JSON APIs have 400.
    int status = error.code().httpStatus() == 403 ? 403 : code.httpStatus();
    return RestJson.error(
        status,
        type,
        CAPITALIZED.contains(type) ? "Message" : "message",
        error.textAs(code),
        requestId);
  }
}
