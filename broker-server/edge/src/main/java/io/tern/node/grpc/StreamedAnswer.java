package io.tern.node.grpc;

import com.google.protobuf.Message;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.tern.node.edge.EventStreams;
import io.tern.protocols.TernException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The events of a server-streaming call, sent as fast as flow control allows. */
final class StreamedAnswer implements EventStreams.Outlet {
  private final ServerCall<?, Message> call;
  private CompletableFuture<Void> sent = CompletableFuture.completedFuture(null);

  StreamedAnswer(ServerCall<?, Message> call) {
    this.call = call;
  }

  @Override
  public EventStreams.Encoded encode(Message event) {
    return new EventStreams.Encoded(
        event.getSerializedSize(),
        () -> {
          sent = new CompletableFuture<>();
          call.sendMessage(event);
          onReady();
          return sent;
        });
  }

  /** The transport may have room again. */
  void onReady() {
    if (call.isReady()) {
      sent.complete(null);
    }
  }

  @Override
  public void end(@Nullable TernException error) {
    if (error == null) {
      call.close(Status.OK, new Metadata());
    } else {
      GrpcErrors.close(call, error);
    }
  }

  @Override
  public void abort() {
    call.close(
        Status.UNAVAILABLE.withDescription("The client did not read its events in time."),
        new Metadata());
  }
}
