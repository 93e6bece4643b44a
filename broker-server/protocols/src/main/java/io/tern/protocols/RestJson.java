package io.tern.protocols;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.tern.proto.wire.WireProto;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import java.net.URLDecoder;
import java.util.List;

/**
 * What the REST APIs with JSON have in common, once the method and path have chosen the operation.
 */
public final class RestJson {
  private static final String CONTENT_TYPE = "application/json";
  private static final JsonReader READER = new JsonReader();

  private RestJson() {}

  /**
   * Reads the parameters in the body, the query string and the path.
   *
   * @param label the part of the path that is the request's first field, still percent-encoded; or
   *     empty
   */
  public static Message read(WireRequest request, Operation operation, String label) {
    Message.Builder message =
        READER
            .read(request.body(), operation.requestPlan(), operation.requestPrototype())
            .toBuilder();
    if (request.method().equals("GET") || request.method().equals("DELETE")) {
      readQuery(request.rawQuery(), message);
    }
    if (!label.isEmpty()) {
      message.setField(message.getDescriptorForType().findFieldByNumber(1), decoded(label));
    }
    return message.build();
  }

  private static void readQuery(String query, Message.Builder message) {
    for (String parameter : query.split("&", Limits.REQUEST_PARAMETERS)) {
      String[] pair = parameter.split("=", 2);
      for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
        String name = field.getOptions().getExtension(WireProto.query).getName();
        if (pair.length == 2
            && (name.isEmpty() ? field.getJsonName() : name).equalsIgnoreCase(pair[0])) {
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

  public static WireResponse answer(
      int status, Operation operation, Message response, String requestId) {
    JsonWriter out = new JsonWriter();
    out.shape(operation.responsePlan(), response);
    return new WireResponse(
        status, CONTENT_TYPE, List.of(WireResponse.requestId(requestId)), out.toByteArray());
  }

  /** An error whose text is in that member. */
  public static WireResponse error(
      int status, String type, String member, String text, String requestId) {
    JsonWriter out = new JsonWriter();
    out.startObject();
    out.member("Type", status < 500 ? "User" : "Service");
    out.member(member, text);
    out.endObject();
    return new WireResponse(
        status,
        CONTENT_TYPE,
        List.of(
            WireResponse.requestId(requestId), new WireResponse.Header("x-amzn-ErrorType", type)),
        out.toByteArray());
  }
}
