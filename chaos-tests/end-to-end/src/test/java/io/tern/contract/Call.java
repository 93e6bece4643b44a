package io.tern.contract;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.tern.protocols.Needs;
import java.util.Objects;

/** A gRPC method with a request in Protobuf's text format. */
record Call(MethodDescriptor<Message, Message> method, String request) {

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
          TextFormat.parse(request, prototype().getClass()));
    } catch (TextFormat.ParseException e) {
      throw new IllegalArgumentException(request, e);
    }
  }
}
