package io.tern.contract;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.tern.protocols.Needs;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A gRPC method with a request in Protobuf's text format. */
record Call(MethodDescriptor<Message, Message> method, String request) {
  /** Stands for a megabyte in a field of the request; the text parser is slow on long values. */
  static final String PADDING = "{padding}";

  /** Reads a line such as {@code sqs.Sqs/CreateQueue queue_name: 'orders'}. */
  @SuppressWarnings("unchecked") // All requests and answers are messages.
  static Call of(String line) {
    String[] parts = (line + " ").split("[/ ]", 3);
    try {
      Object method =
          Class.forName("io.tern.proto." + parts[0] + "Grpc")
              .getMethod("get" + parts[1] + "Method")
              .invoke(null);
      return new Call((MethodDescriptor<Message, Message>) method, parts[2]);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("No such method: " + line, e);
    }
  }

  Message prototype() {
    return Objects.requireNonNull(
        ((MethodDescriptor.PrototypeMarshaller<Message>) method.getRequestMarshaller())
            .getMessagePrototype());
  }

  String action() {
    return Needs.of(method).rights().getFirst().action();
  }

  Message send(Channel channel) {
    try {
      return ClientCalls.blockingUnaryCall(
          channel,
          method,
          CallOptions.DEFAULT.withDeadlineAfter(ContractNode.WITHIN),
          padded(TextFormat.parse(request, prototype().getClass())));
    } catch (TextFormat.ParseException e) {
      throw new IllegalArgumentException(request, e);
    }
  }

  private static Message padded(Message request) {
    Message.Builder padded = request.toBuilder();
    request
        .getAllFields()
        .forEach((field, value) -> {
          // A schedule's input and an alarm's reason have lower limits.
          padded.setField(
              field,
              padded(
                  value,
                  Map.of("input", 250_000, "state_reason", 900)
                      .getOrDefault(field.getName(), 1_000_000)));
        });
    return padded.build();
  }

  private static Object padded(Object value, int length) {
    return switch (value) {
      case List<?> list -> list.stream().map(each -> padded(each, length)).toList();
      case Message nested -> padded(nested);
      case ByteString bytes ->
          ByteString.copyFromUtf8((String) padded(bytes.toStringUtf8(), length));
      case String text when text.contains(PADDING) -> text.replace(PADDING, "x".repeat(length));
      default -> value;
    };
  }
}
