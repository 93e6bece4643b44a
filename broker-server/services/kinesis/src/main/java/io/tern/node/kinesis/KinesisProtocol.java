package io.tern.node.kinesis;

import com.google.protobuf.Message;
import io.tern.proto.kinesis.KinesisGrpc;
import io.tern.protocols.CborReader;
import io.tern.protocols.CborWriter;
import io.tern.protocols.CredentialScope;
import io.tern.protocols.Decoded;
import io.tern.protocols.DocumentReader;
import io.tern.protocols.DocumentWriter;
import io.tern.protocols.EventFrames;
import io.tern.protocols.JsonScanner;
import io.tern.protocols.JsonWriter;
import io.tern.protocols.KinesisRecords;
import io.tern.protocols.Operation;
import io.tern.protocols.OperationTable;
import io.tern.protocols.ServiceWire;
import io.tern.protocols.SpokenErrors;
import io.tern.protocols.StreamingProtocol;
import io.tern.protocols.TernException;
import io.tern.protocols.WireBody;
import io.tern.protocols.WireRequest;
import io.tern.protocols.WireResponse;
import io.tern.state.limits.ApiError;
import io.tern.state.limits.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/**
 * How Kinesis is called over HTTP: the operation in a header, and one document each way, in JSON
 * 1.1 or in CBOR. {@link #wire} has one for each encoding.
 */
public final class KinesisProtocol implements StreamingProtocol {
  private static final String JSON_TYPE = "application/x-amz-json-1.1";
  private static final String CBOR_TYPE = "application/x-amz-cbor-1.1";
  private static final String MESSAGE_TYPE = ":message-type";
  private static final String CONTENT_TYPE = ":content-type";
  private static final String EVENT_TYPE = ":event-type";

  private final OperationTable operations;
  private final String targetStart;
  private final boolean isCbor;
  private final String contentType;
  private final String payloadType;

  private KinesisProtocol(OperationTable operations, boolean isCbor) {
    this.operations = operations;
    this.targetStart = operations.targetPrefix() + ".";
    this.isCbor = isCbor;
    this.contentType = isCbor ? CBOR_TYPE : JSON_TYPE;
    this.payloadType = isCbor ? "application/cbor" : "application/json";
  }

  /** Both encodings. */
  public static ServiceWire wire() {
    OperationTable table = OperationTable.of(KinesisGrpc.getServiceDescriptor());
    return ServiceWire.of(table, new KinesisProtocol(table, true))
        .with(new KinesisProtocol(table, false));
  }

  /** JSON, which is asked last, also takes the calls that have a wrong content type. */
  @Override
  public boolean claims(WireRequest request) {
    if (isCbor) {
      return request.hasContentType(CBOR_TYPE);
    }
    if (request.header("x-amz-target").startsWith(targetStart)) {
      return true;
    }
    CredentialScope scope = request.hasContentType(JSON_TYPE) ? CredentialScope.of(request) : null;
    return scope != null && scope.service().equals(operations.service());
  }

  @Override
  public boolean writesBulk(WireRequest request) {
    return request.header("x-amz-target").startsWith("PutRecord", targetStart.length());
  }

  @Override
  public boolean readsBulk() {
    return true;
  }

  @Override
  public String label() {
    return isCbor ? "cbor" : "json";
  }

  @Override
  public int requestBytes() {
    return operations.requestBytes();
  }

  @Override
  public Decoded decode(WireRequest request) {
    if (!isCbor && !request.hasContentType("application/x-amz-json")) {
      throw new TernException(
          request.hasContentType("application/json")
              ? WrongContentType.PLAIN_JSON
              : WrongContentType.OTHER);
    }
    String target = request.header("x-amz-target");
    Operation operation = operations.byTarget(target);
    if (operation == null) {
      throw unknown(target.startsWith(targetStart) ? target.substring(targetStart.length()) : "");
    }
    DocumentReader in = isCbor ? new CborReader(request.body()) : new JsonScanner(request.body());
    Message message = in.read(operation.requestPlan(), operation.requestPrototype());
    return new Decoded(this, operation, message, null);
  }

  private TernException unknown(String name) {
    return operations.isUnsupported(name)
        ? new TernException(
            ErrorCode.UNSUPPORTED_OPERATION,
            "Tern does not support " + name + ": it has neither Kinesis queues nor channels.")
        : new TernException(ErrorCode.UNKNOWN_OPERATION);
  }

  @Override
  public WireResponse render(Operation operation, Message response, String requestId) {
    DocumentWriter out = writer();
    if (KinesisRecords.isLarge(response)) {
      out.deferBlobs(writer());
    }
    if (operation.hasResult()) {
      out.shape(operation.responsePlan(), response);
    }
    return new WireResponse(200, contentType, headers(requestId), out.toBody());
  }

  @Override
  public WireResponse renderError(TernException error, String requestId) {
    if (error.code() instanceof WrongContentType wrong) {
      return wrong.answer().with(headers(requestId));
    }
    ApiError code = SpokenErrors.KINESIS.of(error.code());
    DocumentWriter out = writer();
    out.startObject();
    out.member("__type", code.shape());
    boolean isBare =
        error.code() == ErrorCode.UNKNOWN_OPERATION || error.code() == ErrorCode.INTERNAL_FAILURE;
    if (!isBare || !error.detail().isEmpty()) {
      out.member(code == ErrorCode.SERIALIZATION ? "Message" : "message", error.textAs(code));
    }
    out.endObject();
    return new WireResponse(code.httpStatus(), contentType, headers(requestId), out.toBody());
  }

  @Override
  public WireResponse renderStart(String requestId) {
    WireBody first =
        EventFrames.frame(
            writer(),
            out -> {
              out.startObject();
              out.endObject();
            },
            MESSAGE_TYPE,
            "event",
            EVENT_TYPE,
            "initial-response");
    return new WireResponse(200, EventFrames.CONTENT_TYPE, headers(requestId), first);
  }

  @Override
  public WireBody renderEvent(Operation operation, Message event) {
    return EventFrames.frame(
        writer(),
        out -> out.shape(operation.responsePlan(), event),
        MESSAGE_TYPE,
        "event",
        EVENT_TYPE,
        event.getDescriptorForType().getName(),
        CONTENT_TYPE,
        payloadType);
  }

  /** A failure on the server's side has the one name that consumers know to retry after. */
  @Override
  public WireBody renderFailure(TernException error) {
    ApiError code = SpokenErrors.KINESIS.of(error.code());
    return EventFrames.frame(
        writer(),
        out -> {
          out.startObject();
          out.member("message", error.textAs(code));
          out.endObject();
        },
        MESSAGE_TYPE,
        "exception",
        ":exception-type",
        code.httpStatus() < 500 ? code.shape() : "InternalFailureException",
        CONTENT_TYPE,
        payloadType);
  }

  private DocumentWriter writer() {
    return isCbor ? new CborWriter() : new JsonWriter();
  }

  private static List<WireResponse.Header> headers(String requestId) {
    String extended =
        Base64.getEncoder().encodeToString(requestId.getBytes(StandardCharsets.US_ASCII));
    return List.of(
        WireResponse.requestId(requestId), new WireResponse.Header("x-amz-id-2", extended));
  }

  /** What the front end of AWS answers before Kinesis sees the request. */
  private enum WrongContentType implements ApiError {
    PLAIN_JSON(
        "application/json",
        "{\"Output\":{\"__type\":\"com.amazon.coral.service#UnknownOperationException\"},"
            + "\"Version\":\"1.0\"}"),
    OTHER(
        "text/xml",
        "<UnknownOperationException><Message>The content type must be %s or %s.</Message>"
                .formatted(JSON_TYPE, CBOR_TYPE)
            + "</UnknownOperationException>\n");

    private final String contentType;
    private final String text;

    WrongContentType(String contentType, String text) {
      this.contentType = contentType;
      this.text = text;
    }

    WireResponse answer() {
      return new WireResponse(
          httpStatus(), contentType, List.of(), text.getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public String shape() {
      return ErrorCode.UNKNOWN_OPERATION.shape();
    }

    @Override
    public int httpStatus() {
      return 404;
    }

    @Override
    public String text() {
      return text;
    }
  }
}
