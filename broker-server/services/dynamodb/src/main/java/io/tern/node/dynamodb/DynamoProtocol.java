package io.tern.node.dynamodb;

import com.google.protobuf.Message;
import io.tern.proto.dynamodb.DynamoDbGrpc;
import io.tern.proto.dynamodb.ErrorBody;
import io.tern.proto.wire.QueryStyle;
import io.tern.protocols.AwsJson;
import io.tern.protocols.Decoded;
import io.tern.protocols.JsonWriter;
import io.tern.protocols.Operation;
import io.tern.protocols.OperationTable;
import io.tern.protocols.ServiceWire;
import io.tern.protocols.ShapePlan;
import io.tern.protocols.SpokenErrors;
import io.tern.protocols.TernException;
import io.tern.protocols.WireProtocol;
import io.tern.protocols.WireRequest;
import io.tern.protocols.WireResponse;
import io.tern.state.limits.ApiError;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32;

/**
 * AWS JSON 1.0 as DynamoDB speaks it: every answer has a checksum, and errors have namespaces and
 * may carry items. Operations that lease tables lack are refused by name.
 */
public final class DynamoProtocol implements WireProtocol {
  private static final int DECODED_VALUE_BYTES = 150;
  private static final String CONTENT_TYPE = "application/x-amz-json-1.0";
  private static final String OWN_NAMESPACE = "com.amazonaws.dynamodb.v20120810";
  private static final String STREAMS_TARGET = "DynamoDBStreams_20120810.";
  private static final ShapePlan ERROR = ShapePlan.of(ErrorBody.getDescriptor(), QueryStyle.FLAT);

  /** The errors whose text is under "Message". All others have it under "message". */
  private static final Set<String> CAPITALIZED =
      Set.of(
          "TransactionCanceledException",
          "IdempotentParameterMismatchException",
          "AccessDeniedException",
          "SerializationException");

  private final OperationTable operations;
  private final String targetStart;
  private final AwsJson json;

  private DynamoProtocol(OperationTable operations) {
    this.operations = operations;
    this.targetStart = operations.targetPrefix() + ".";
    this.json = new AwsJson(operations, AwsJson.Dialect.JSON_1_0, SpokenErrors.JSON);
  }

  /** How lease tables are called. */
  public static ServiceWire wire() {
    OperationTable table = OperationTable.of(DynamoDbGrpc.getServiceDescriptor());
    return ServiceWire.of(table, new DynamoProtocol(table));
  }

  @Override
  public boolean claims(WireRequest request) {
    String target = request.header("x-amz-target");
    return target.startsWith(targetStart) || target.startsWith(STREAMS_TARGET);
  }

  /** Each value becomes several objects, first as it is parsed and then in its canonical form. */
  @Override
  public long decodedBytes(WireRequest request) {
    long values = 1;
    boolean isInString = false;
    boolean isEscaped = false;
    for (byte next : request.body()) {
      isInString ^= next == '"' && !isEscaped;
      isEscaped = next == '\\' && !isEscaped;
      values += !isInString && (next == '{' || next == ',') ? 1 : 0;
    }
    return 2L * request.body().length
        + DECODED_VALUE_BYTES * Math.min(values, Limits.REQUEST_TOKENS);
  }

  @Override
  public boolean readsBulk() {
    return true;
  }

  @Override
  public String label() {
    return json.label();
  }

  @Override
  public Decoded decode(WireRequest request) {
    String target = request.header("x-amz-target");
    String name =
        target.startsWith(STREAMS_TARGET)
            ? "DynamoDB Streams"
            : target.substring(target.indexOf('.') + 1);
    if (target.startsWith(STREAMS_TARGET) || operations.isUnsupported(name)) {
      throw new TernException(
          ErrorCode.UNSUPPORTED_OPERATION,
          "Tern does not support "
              + name
              + ": it has only the part of DynamoDB that lease tables need.");
    }
    Decoded decoded = json.decode(request);
    return new Decoded(this, decoded.operation(), decoded.request(), null);
  }

  @Override
  public WireResponse render(Operation operation, Message response, String requestId) {
    return answer(200, operation.responsePlan(), response, requestId);
  }

  @Override
  public WireResponse renderError(TernException error, String requestId) {
    ApiError code = SpokenErrors.JSON.of(error.code());
    String text = error.textAs(code);
    ErrorBody.Builder body =
        error.members() instanceof ErrorBody members ? members.toBuilder() : ErrorBody.newBuilder();
    if (CAPITALIZED.contains(code.shape())) {
      body.setCapitalizedMessage(text);
    } else {
      body.setMessage(text);
    }
    return answer(
        code.httpStatus(),
        ERROR,
        body.setType(type(error.code(), code.shape())).build(),
        requestId);
  }

  private static String type(ApiError error, String shape) {
    return switch (shape) {
      case "ValidationException" -> "com.amazon.coral.validate#" + shape;
      case "ThrottlingException" -> "com.amazon.coral.availability#" + shape;
      case "InternalFailure" -> OWN_NAMESPACE + "#InternalServerError";
      default ->
          (error instanceof ErrorCode ? "com.amazon.coral.service" : OWN_NAMESPACE) + "#" + shape;
    };
  }

  private static WireResponse answer(
      int status, ShapePlan plan, Message message, String requestId) {
    JsonWriter out = new JsonWriter();
    out.shape(plan, message);
    byte[] body = out.toByteArray();
    CRC32 crc = new CRC32();
    crc.update(body);
    return new WireResponse(
        status,
        CONTENT_TYPE,
        List.of(
            WireResponse.requestId(requestId),
            new WireResponse.Header("x-amz-crc32", Long.toString(crc.getValue()))),
        body);
  }
}
