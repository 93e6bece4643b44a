package io.tern.node.cloudwatch;

import com.google.protobuf.Message;
import io.tern.proto.cloudwatch.CloudWatchGrpc;
import io.tern.protocols.AwsQuery;
import io.tern.protocols.CborReader;
import io.tern.protocols.Decoded;
import io.tern.protocols.DocumentReader;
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
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPInputStream;

/**
 * How CloudWatch is called over HTTP: in AWS Query, JSON 1.0 or Smithy's RPC v2 CBOR, each with or
 * without gzip. The metrics of a request are skipped, so even a large one becomes a small message.
 */
public final class CloudWatchProtocol implements WireProtocol {
  /** AWS allows 1,000 metrics, each with 150 values, as many counts, and 30 dimensions. */
  private static final int REQUEST_TOKENS = 524_288;

  private static final String JSON_TYPE = "application/x-amz-json-1.0";
  private static final String ERROR_NAMESPACE = "com.amazonaws.cloudwatch#";
  private static final byte[] METRICS = "MetricData.".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] ENTITIES = "EntityMetricData.".getBytes(StandardCharsets.US_ASCII);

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

  private CloudWatchProtocol(OperationTable operations, Format format) {
    this.operations = operations;
    this.format = format;
    this.targetStart = operations.targetPrefix() + ".";
    this.pathStart = "/service/" + operations.targetPrefix() + RpcV2Cbor.OPERATION;
    this.query =
        new AwsQuery(
            operations, AwsQuery.Dialect.STANDARD, SpokenErrors.UNCHANGED, AwsQuery.Answer.XML);
  }

  /** All three formats. Query is last, and so gets what only its signature or Version tells. */
  public static ServiceWire wire() {
    OperationTable table = OperationTable.of(CloudWatchGrpc.getServiceDescriptor());
    return ServiceWire.of(table, new CloudWatchProtocol(table, Format.CBOR))
        .with(new CloudWatchProtocol(table, Format.JSON))
        .with(new CloudWatchProtocol(table, Format.QUERY));
  }

  @Override
  public boolean claims(WireRequest request) {
    return switch (format) {
      case CBOR -> request.path().contains(pathStart);
      case JSON -> request.header("x-amz-target").startsWith(targetStart);
      case QUERY -> false;
    };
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
      case CBOR -> read(RpcV2Cbor.operation(request), new CborReader(body));
      case JSON ->
          read(
              request.header("x-amz-target").substring(targetStart.length()),
              new JsonScanner(body));
      case QUERY ->
          readQuery(
              new WireRequest(
                  request.method(),
                  request.path(),
                  request.rawQuery(),
                  request.headers(),
                  withoutMetrics(body)));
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
        this, operation(ServiceChoice.action(request)), query.decode(request).request(), null);
  }

  private Operation operation(String name) {
    Operation operation = operations.byAction(name);
    if (operation == null) {
      throw new TernException(
          ErrorCode.INVALID_ACTION,
          (name.isEmpty() ? "The request names no operation" : "Tern does not support " + name)
              + ". Of CloudWatch, Tern accepts only PutMetricData, and it drops the data.");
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
      return body;
    } catch (IOException e) {
      throw DocumentReader.refused("The request body is not valid gzip.");
    }
  }

  /** The metrics of one call can be far more parameters than other requests may have. */
  private static byte[] withoutMetrics(byte[] form) {
    ByteArrayOutputStream kept = new ByteArrayOutputStream();
    int start = 0;
    for (int end = 1; end <= form.length; end++) {
      if (end == form.length || form[end - 1] == '&') {
        if (!startsWith(form, start, METRICS) && !startsWith(form, start, ENTITIES)) {
          kept.write(form, start, end - start);
        }
        start = end;
      }
    }
    return kept.toByteArray();
  }

  private static boolean startsWith(byte[] form, int at, byte[] start) {
    int end = at + start.length;
    return end <= form.length && Arrays.equals(form, at, end, start, 0, start.length);
  }

  @Override
  public WireResponse render(Operation operation, Message response, String requestId) {
    List<WireResponse.Header> id = List.of(WireResponse.requestId(requestId));
    return switch (format) {
      case CBOR -> new WireResponse(200, "", id, new byte[0]).with(RpcV2Cbor.HEADERS);
      case JSON -> new WireResponse(200, JSON_TYPE, id, new byte[] {'{', '}'});
      case QUERY -> query.render(operation, response, requestId);
    };
  }

  @Override
  public WireResponse renderError(TernException error, String requestId) {
    ApiError code = error.code();
    String type = ERROR_NAMESPACE + code.shape();
    String text = error.textAs(code);
    List<WireResponse.Header> headers =
        List.of(
            WireResponse.requestId(requestId),
            // SDKs report this code, which is the one that they reported in AWS Query.
            new WireResponse.Header(
                "x-amzn-query-error", code.queryCode() + ";" + code.fault().text()));
    return switch (format) {
      case CBOR -> RpcV2Cbor.error(code.httpStatus(), type, text).with(headers);
      case JSON ->
          new WireResponse(
              code.httpStatus(), JSON_TYPE, headers, new JsonWriter().error(type, text));
      case QUERY -> query.renderError(error, requestId);
    };
  }
}
