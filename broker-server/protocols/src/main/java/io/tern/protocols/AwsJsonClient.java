package io.tern.protocols;

import com.google.protobuf.Message;
import io.tern.state.limits.Limits;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The client's side of AWS JSON 1.0, for the requests that a node makes of another SQS server. */
public final class AwsJsonClient {
  /** The error in a response; both parts are empty if its body is not an error of AWS JSON. */
  public record Problem(String code, String message) {}

  private final OperationTable operations;
  private final JsonReader reader;

  /**
   * @param responseBytes the size of the largest response
   */
  public AwsJsonClient(OperationTable operations, int responseBytes) {
    this.operations = operations;
    this.reader = new JsonReader(Limits.REQUEST_DEPTH, responseBytes);
  }

  /** The headers that say which operation is called. */
  public Map<String, String> headers(String action) {
    return Map.of(
        "Content-Type",
        "application/x-amz-json-1.0",
        "X-Amz-Target",
        operations.targetPrefix() + "." + action);
  }

  /** The body of a request. */
  public byte[] write(String action, Message request) {
    JsonWriter out = new JsonWriter();
    out.shape(operation(action).requestPlan(), request);
    return out.toByteArray();
  }

  /**
   * Reads the body of a successful response.
   *
   * @throws TernException if it is not the operation's result
   */
  public Message read(String action, byte[] body) {
    Operation operation = operation(action);
    return reader.read(body, operation.responsePlan(), operation.responsePrototype());
  }

  /** Reads the body of any other response. */
  public static Problem problem(String body) {
    Map<String, JsonValue> members =
        JsonValue.parseObject(body).map(JsonValue.Members::members).orElse(Map.of());
    String type = text(members.get("__type"));
    return new Problem(
        type.substring(type.indexOf('#') + 1),
        text(members.getOrDefault("message", members.get("Message"))));
  }

  private static String text(@Nullable JsonValue value) {
    return value instanceof JsonValue.Text(String text) ? text : "";
  }

  private Operation operation(String action) {
    return Objects.requireNonNull(operations.byAction(action), action);
  }
}
