package io.tern.node.lambda;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.tern.proto.lambda.LambdaGrpc;
import io.tern.protocols.Decoded;
import io.tern.protocols.JsonReader;
import io.tern.protocols.JsonWriter;
import io.tern.protocols.Operation;
import io.tern.protocols.OperationTable;
import io.tern.protocols.ServiceWire;
import io.tern.protocols.SpokenErrors;
import io.tern.protocols.TernException;
import io.tern.protocols.WireProtocol;
import io.tern.protocols.WireRequest;
import io.tern.protocols.WireResponse;
import io.tern.state.limits.ApiError;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import java.net.URLDecoder;
import java.util.List;
import java.util.Set;

/**
 * Lambda's REST API: the method and the path choose the operation, and its parameters are in the
 * path, the query string and a JSON body. Only event source mappings and their tags are supported.
 */
public final class LambdaProtocol implements WireProtocol {
  private static final String CONTENT_TYPE = "application/json";

  /** The errors whose text is under "Message". All others have it under "message". */
  private static final Set<String> CAPITALIZED =
      Set.of("ResourceNotFoundException", "AccessDeniedException", "ServiceException");

  private final OperationTable operations;
  private final JsonReader reader = new JsonReader();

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
    Message.Builder message =
        reader
            .read(request.body(), operation.requestPlan(), operation.requestPrototype())
            .toBuilder();
    if (request.method().equals("GET") || request.method().equals("DELETE")) {
      readQuery(request.rawQuery(), message);
    }
    if (!route.label().isEmpty()) {
      // The first field of these requests names the resource.
      message.setField(message.getDescriptorForType().findFieldByNumber(1), decoded(route.label()));
    }
    return new Decoded(this, operation, message.build(), null);
  }

  private static void readQuery(String query, Message.Builder message) {
    for (String parameter : query.split("&", Limits.REQUEST_PARAMETERS)) {
      String[] pair = parameter.split("=", 2);
      for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
        if (pair.length == 2 && field.getJsonName().equalsIgnoreCase(pair[0])) {
          set(message, field, decoded(pair[1]));
        }
      }
    }
  }

  private static void set(Message.Builder message, FieldDescriptor field, String value) {
    if (field.isRepeated()) {
      message.addRepeatedField(field, value);
    } else if (field.getJavaType() == FieldDescriptor.JavaType.STRING) {
      message.setField(field, value);
    } else if (value.matches("-?[0-9]{1,9}")) {
      message.setField(field, Integer.valueOf(value));
    } else {
      throw new TernException(
          ErrorCode.SERIALIZATION, "The parameter " + field.getJsonName() + " must be an integer.");
    }
  }

  private static String decoded(String text) {
    try {
      return URLDecoder.decode(text, UTF_8);
    } catch (IllegalArgumentException malformed) {
      throw new TernException(
          ErrorCode.MALFORMED_QUERY_STRING,
          "A percent sign in the URL is not followed by two hexadecimal digits.");
    }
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
    JsonWriter out = new JsonWriter();
    out.shape(operation.responsePlan(), response);
    boolean onlyReads = operation.name().startsWith("Get") || operation.name().startsWith("List");
    return new WireResponse(onlyReads ? 200 : 202, CONTENT_TYPE, headers, out.toByteArray());
  }

  @Override
  public WireResponse renderError(TernException error, String requestId) {
    ApiError code = SpokenErrors.JSON.of(error.code());
    String type = code == ErrorCode.INTERNAL_FAILURE ? "ServiceException" : code.shape();
    // The REST APIs keep the status 403 where the JSON APIs have 400.
    int status = error.code().httpStatus() == 403 ? 403 : code.httpStatus();
    JsonWriter out = new JsonWriter();
    out.startObject();
    out.member("Type", status < 500 ? "User" : "Service");
    out.member(CAPITALIZED.contains(type) ? "Message" : "message", error.textAs(code));
    out.endObject();
    return new WireResponse(
        status,
        CONTENT_TYPE,
        List.of(
            WireResponse.requestId(requestId), new WireResponse.Header("x-amzn-ErrorType", type)),
        out.toByteArray());
  }
}
