package io.tern.access;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.util.Objects;

/** One call over gRPC, a stream or not, in Protobuf's text format. */
final class Talk<Q, A> implements AutoCloseable {
  private final MethodDescriptor<Q, A> method;
  private final BlockingClientCall<Q, A> call;

  Talk(Channel channel, MethodDescriptor<Q, A> method) {
    this.method = method;
    // As a stream it is begun at once; else gRPC waits for the request, and the request for gRPC.
    this.call =
        ClientCalls.blockingBidiStreamingCall(
            channel,
            method.toBuilder().setType(MethodDescriptor.MethodType.BIDI_STREAMING).build(),
            CallOptions.DEFAULT.withDeadlineAfter(ClosedNode.WITHIN));
  }

  /** Sends these, and waits for the next answer or for the end. */
  Told say(String... requests) {
    try {
      for (String request : requests) {
        call.write(parsed(request));
      }
      if (method.getType().clientSendsOneMessage()) {
        call.halfClose();
      }
      return new Told(Told.DONE, Objects.requireNonNull(call.read()).toString());
    } catch (StatusException failure) {
      return Told.of(failure);
    } catch (InterruptedException | IOException failure) {
      throw new AssertionError(failure);
    }
  }

  private Q parsed(String text) throws IOException {
    Class<Q> type =
        ((MethodDescriptor.ReflectableMarshaller<Q>) method.getRequestMarshaller())
            .getMessageClass();
    return type.cast(TextFormat.parse(text, type.asSubclass(Message.class)));
  }

  @Override
  public void close() {
    call.cancel("enough", null);
  }
}
