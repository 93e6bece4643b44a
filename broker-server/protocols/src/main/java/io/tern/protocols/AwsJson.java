package io.tern.protocols;

import com.google.protobuf.Message;
import io.tern.state.limits.ApiError;
import io.tern.state.limits.ConnectionLimits;
import io.tern.state.limits.ErrorCode;
import java.util.List;

/**
 * The protocols awsJson1_0 and awsJson1_1: the operation in a header, one JSON document each way.
 * {@link WireCodec} has one for each service that speaks them.
 */
public final class AwsJson implements WireProtocol {

  /** The variants that services speak. */
  public enum Dialect {
    JSON_1_0("application/x-amz-json-1.0"),
    JSON_1_1("application/x-amz-json-1.1"),
    /** JSON 1.0 with paths of queues, and with errors that also carry their code of AWS Query. */
    SQS("application/x-amz-json-1.0");

    private final String contentType;

    Dialect(String contentType) {
      this.contentType = contentType;
    }
  }

  private final OperationTable operations;
  private final String contentType;
  private final boolean isSqs;
  private final SpokenErrors errors;
  private final JsonReader reader;

  public AwsJson(OperationTable operations, Dialect dialect, SpokenErrors errors) {
    this.operations = operations;
    this.contentType = dialect.contentType;
    this.isSqs = dialect == Dialect.SQS;
    this.errors = errors;
    this.reader = isSqs ? new JsonReader() : new JsonReader(JsonReader.RECURSIVE_DEPTH);
  }

  @Override
  public String label() {
    return "json";
  }

  @Override
  public int requestBytes() {
    return operations.requestBytes();
  }

  @Override
  public Decoded decode(WireRequest request) {
    Operation operation = operations.byTarget(request.header("x-amz-target"));
    if (operation == null) {
      String name = request.header("x-amz-target").replace(operations.targetPrefix() + ".", "");
      throw operations.isUnsupported(name)
          ? new TernException(
              ErrorCode.UNSUPPORTED_OPERATION, "Tern does not support " + name + ".")
          : new TernException(ErrorCode.UNKNOWN_OPERATION);
    }
    Message message =
        isSqs
            ? SqsMessages.read(
                request.body(), operation.requestPlan(), operation.requestPrototype())
            : null;
    if (message == null) {
      message = reader.read(request.body(), operation.requestPlan(), operation.requestPrototype());
    }
    return new Decoded(this, operation, message, isSqs ? QueuePath.of(request.path()) : null);
  }

  @Override
  public WireResponse render(Operation operation, Message response, String requestId) {
    JsonWriter out = new JsonWriter(SqsMessages.expectedBytes(response));
    out.shape(operation.responsePlan(), response);
    // A slow client must not hold a large buffer that is half empty.
    WireBody body =
        out.size <= ConnectionLimits.UPLOAD_STEP_BYTES
            ? out.toBody()
            : new WireBody(out.toByteArray());
    return new WireResponse(200, contentType, List.of(WireResponse.requestId(requestId)), body);
  }

  @Override
  public WireResponse renderError(TernException error, String requestId) {
    ApiError code = errors.of(error.code());
    WireResponse.Header id = WireResponse.requestId(requestId);
    JsonWriter out = new JsonWriter();
    out.startObject();
    out.member("__type", type(code));
    if (error.code() == ErrorCode.UNKNOWN_OPERATION) {
      // No service was found that could say more; in AWS Query the status is another one.
      out.endObject();
      return new WireResponse(
          isSqs ? 400 : code.httpStatus(), contentType, List.of(id), out.toByteArray());
    }
    out.member("message", error.textAs(code));
    out.endObject();
    if (!isSqs) {
      return new WireResponse(code.httpStatus(), contentType, List.of(id), out.toByteArray());
    }
    return new WireResponse(
        code.httpStatus(),
        contentType,
        List.of(
            id,
            // SDKs tell users this code; with any other number of semicolons they drop it.
            new WireResponse.Header(
                "x-amzn-query-error", code.queryCode() + ";" + code.fault().text())),
        out.toByteArray());
  }

  /** The namespaces of the common errors are those that SQS uses; other services leave them out. */
  private String type(ApiError code) {
    boolean isBare = code.namespace().isEmpty() || (!isSqs && code instanceof ErrorCode);
    return isBare ? code.shape() : code.namespace() + "#" + code.shape();
  }
}
