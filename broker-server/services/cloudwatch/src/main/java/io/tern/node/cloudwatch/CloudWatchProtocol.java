package io.tern.node.cloudwatch;

import com.google.protobuf.Message;
import io.tern.node.alarms.CloudWatchError;
import io.tern.proto.cloudwatch.CloudWatchGrpc;
import io.tern.protocols.AwsQuery;
import io.tern.protocols.CborReader;
import io.tern.protocols.CborWriter;
import io.tern.protocols.Decoded;
import io.tern.protocols.DocumentReader;
import io.tern.protocols.DocumentWriter;
import io.tern.protocols.JsonScanner;
import io.tern.protocols.JsonWriter;
import io.tern.protocols.Operation;
import io.tern.protocols.OperationTable;
import io.tern.protocols.RpcV2Cbor;
import io.tern.protocols.ServiceChoice;
import io.tern.protocols.ServiceWire;
import io.tern.protocols.SpokenErrors;
import io.tern.protocols.TernException;
import io.tern.protocols.WireProtocol;
import io.tern.protocols.WireRequest;
import io.tern.protocols.WireResponse;
import io.tern.state.limits.ApiError;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/**
 * How CloudWatch is called over HTTP: in AWS Query, JSON 1.0 or Smithy's RPC v2 CBOR, each with or
 * without gzip.
 */
public final class CloudWatchProtocol implements WireProtocol {
  /** AWS allows 1,000 metrics, each with 150 values, as many counts, and 30 dimensions. */
  private static final int REQUEST_TOKENS = 524_288;

  /** The most heap that a decoded request takes for each byte of its body, and in all. */
  private static final long EXPANSION = 24;

  private static final long DECODED_BYTES = 32 << 20;

  /** A form becomes a tree of its parameters first. */
  private static final long DECODED_FORM_BYTES = 64 << 20;

  private static final String CBOR_TYPE = "application/cbor";
  private static final String JSON_TYPE = "application/x-amz-json-1.0";
  private static final String ERROR_NAMESPACE = "com.amazonaws.cloudwatch.v2010_08_01#";
  private static final SpokenErrors ERRORS =
      new SpokenErrors(
          Map.of(
              ErrorCode.VALIDATION_EXCEPTION,
              CloudWatchError.VALIDATION,
              ErrorCode.SNS_INVALID_PARAMETER,
              ErrorCode.INVALID_PARAMETER_VALUE));

  private enum Format {
    CBOR,
    JSON,
    QUERY
  }

  private final OperationTable operations;
  private final Format format;
  private final String targetStart;
  private final String pathStart;
  private final AwsQuery query;

  /** Whether the client wants the HTTP statuses of AWS Query. */
  private final boolean isQueryMode;

  private CloudWatchProtocol(OperationTable operations, Format format, boolean isQueryMode) {
    this.isQueryMode = isQueryMode;
    this.operations = operations;
    this.format = format;
    this.targetStart = operations.targetPrefix() + ".";
    this.pathStart = "/service/" + operations.targetPrefix() + RpcV2Cbor.OPERATION;
    this.query = new AwsQuery(operations, AwsQuery.Dialect.STANDARD, ERRORS, AwsQuery.Answer.XML);
  }

  /** All three formats. Query is last, and so gets what only its signature or Version tells. */
  public static ServiceWire wire() {
    OperationTable table = OperationTable.of(CloudWatchGrpc.getServiceDescriptor());
    return ServiceWire.of(table, new CloudWatchProtocol(table, Format.CBOR, true))
        .with(new CloudWatchProtocol(table, Format.CBOR, false))
        .with(new CloudWatchProtocol(table, Format.JSON, true))
        .with(new CloudWatchProtocol(table, Format.JSON, false))
        .with(new CloudWatchProtocol(table, Format.QUERY, true));
  }

  @Override
  public boolean claims(WireRequest request) {
    boolean hasFormat =
        switch (format) {
          case CBOR -> request.path().contains(pathStart);
          case JSON -> request.header("x-amz-target").startsWith(targetStart);
          case QUERY -> false;
        };
    return hasFormat && isQueryMode == request.header("x-amzn-query-mode").equals("true");
  }

  @Override
  public boolean readsBulk() {
    return true;
  }

  @Override
  public long decodedBytes(WireRequest request) {
    boolean isCompressed = request.header("content-encoding").strip().equalsIgnoreCase("gzip");
    return Math.min(
        format == Format.QUERY ? DECODED_FORM_BYTES : DECODED_BYTES,
        EXPANSION * (isCompressed ? statedBytes(request.body()) : request.body().length));
  }

  /** The uncompressed length, with which gzip ends. */
  private static long statedBytes(byte[] gzip) {
    return gzip.length < Integer.BYTES
        ? 0
        : Integer.toUnsignedLong(
            ByteBuffer.wrap(gzip)
                .order(ByteOrder.LITTLE_ENDIAN)
                .getInt(gzip.length - Integer.BYTES));
  }

  @Override
  public boolean isSlowToDecode() {
    return true;
  }

  @Override
  public String label() {
    return switch (format) {
      case CBOR -> "cbor";
      case JSON -> "json";
      case QUERY -> query.label();
    };
  }

  @Override
  public Decoded decode(WireRequest request) {
    byte[] body = uncompressed(request);
    return switch (format) {
      case CBOR -> read(RpcV2Cbor.operation(request), new CborReader(body, /* hasSeconds= */ true));
      case JSON ->
          read(
              request.header("x-amz-target").substring(targetStart.length()),
              new JsonScanner(body));
      case QUERY ->
          readQuery(
              new WireRequest(
                  request.method(), request.path(), request.rawQuery(), request.headers(), body));
    };
  }

  private Decoded read(String name, DocumentReader in) {
    Operation operation = operation(name);
    Message message =
        in.read(operation.requestPlan(), operation.requestPrototype(), REQUEST_TOKENS);
    return new Decoded(this, operation, message, null);
  }

  private Decoded readQuery(WireRequest request) {
    return new Decoded(
        this,
        operation(ServiceChoice.action(request)),
        query.decode(request, REQUEST_TOKENS).request(),
        null);
  }

  private Operation operation(String name) {
    Operation operation = operations.byAction(name);
    if (operation == null) {
      throw new TernException(
          ErrorCode.INVALID_ACTION,
          (name.isEmpty() ? "The request names no operation" : "Tern does not support " + name)
              + ". Of CloudWatch, Tern has metrics and metric alarms.");
    }
    return operation;
  }

  private static byte[] uncompressed(WireRequest request) {
    String encoding = request.header("content-encoding").strip();
    if (encoding.isEmpty() || encoding.equalsIgnoreCase("identity")) {
      return request.body();
    }
    if (!encoding.equalsIgnoreCase("gzip")) {
      throw DocumentReader.refused("The Content-Encoding must be gzip, not " + encoding + ".");
    }
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(request.body()))) {
      byte[] body = in.readNBytes(Limits.REQUEST_BYTES);
      if (in.read() >= 0) {
        throw new TernException(
            ErrorCode.REQUEST_ENTITY_TOO_LARGE,
            "The request body is longer than " + Limits.REQUEST_BYTES + " bytes uncompressed.");
      }
      if (body.length != statedBytes(request.body())) {
        throw DocumentReader.refused("The request body must be a single gzip member.");
      }
      return body;
    } catch (IOException e) {
      throw DocumentReader.refused("The request body is not valid gzip.");
    }
  }

  @Override
  public WireResponse render(Operation operation, Message response, String requestId) {
    List<WireResponse.Header> id = List.of(WireResponse.requestId(requestId));
    return switch (format) {
      case CBOR ->
          (operation.hasResult()
                  ? new WireResponse(200, CBOR_TYPE, id, document(operation, response))
                  : new WireResponse(200, "", id, new byte[0]))
              .with(RpcV2Cbor.HEADERS);
      case JSON -> new WireResponse(200, JSON_TYPE, id, document(operation, response));
      case QUERY -> query.render(operation, response, requestId);
    };
  }

  private DocumentWriter writer() {
    return format == Format.CBOR ? new CborWriter(/* hasSeconds= */ true) : new JsonWriter();
  }

  private byte[] document(Operation operation, Message response) {
    DocumentWriter out = writer();
    out.shape(operation.responsePlan(), response);
    return out.toByteArray();
  }

  @Override
  public WireResponse renderError(TernException error, String requestId) {
    ApiError code = ERRORS.of(error.code());
    int status = code == CloudWatchError.NO_ALARM && !isQueryMode ? 400 : code.httpStatus();
    DocumentWriter out = writer();
    out.startObject();
    out.member(
        "__type",
        (code == CloudWatchError.VALIDATION ? "com.amazon.coral.validate#" : ERROR_NAMESPACE)
            + code.shape());
    if (!error.textAs(code).isEmpty()) {
      out.member("message", error.textAs(code));
    }
    out.endObject();
    List<WireResponse.Header> headers =
        List.of(
            WireResponse.requestId(requestId),
            // SDKs report this code, which is the one that they reported in AWS Query.
            new WireResponse.Header(
                "x-amzn-query-error", code.queryCode() + ";" + code.fault().text()));
    return switch (format) {
      case CBOR ->
          new WireResponse(status, CBOR_TYPE, headers, out.toByteArray()).with(RpcV2Cbor.HEADERS);
      case JSON -> new WireResponse(status, JSON_TYPE, headers, out.toByteArray());
      case QUERY -> query.renderError(error, requestId);
    };
  }
}
