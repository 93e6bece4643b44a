package io.tern.node.grpc;

import io.grpc.Context;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.tern.node.edge.BodyBudget;
import io.tern.protocols.OperationTable;
import io.tern.state.limits.Limits;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Counts the messages of gRPC while they come in: gRPC tells its calls only of whole ones, and
 * holds what a slow sender has sent. One that is too slow ends its call as unavailable, one that is
 * too large for its service as exhausted. All of a call happens on its event loop.
 */
final class SlowMessages extends ServerStreamTracer.Factory implements ServerInterceptor {
  private static final Context.Key<Incoming> INCOMING = Context.key("incoming");

  private final BodyBudget budget;
  private final GrpcLoops loops;
  private final Map<String, Integer> messageBytes;

  SlowMessages(BodyBudget budget, GrpcLoops loops, List<OperationTable> services) {
    this.budget = budget;
    this.loops = loops;
    this.messageBytes =
        services.stream()
            .collect(
                Collectors.toMap(table -> table.grpc().getName(), OperationTable::requestBytes));
  }

  /** gRPC has one limit for the whole port. */
  int largestMessageBytes() {
    return messageBytes.values().stream().reduce(Limits.REQUEST_BYTES, Math::max);
  }

  @Override
  public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
    String service = MethodDescriptor.extractFullServiceName(method);
    return new Incoming(loops.current(), messageBytes.getOrDefault(service, Limits.REQUEST_BYTES));
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    Incoming incoming = INCOMING.get();
    if (incoming == null) {
      return next.startCall(call, headers);
    }
    Endable<Q, A> endable = new Endable<>(call);
    ServerCall.Listener<Q> listener = next.startCall(endable, headers);
    incoming.started(
        call.getMethodDescriptor().getType().clientSendsOneMessage(),
        () -> {
          endable.end();
          listener.onCancel();
        });
    return new SimpleForwardingServerCallListener<>(listener) {
      @Override
      public void onHalfClose() {
        incoming.forget();
        super.onHalfClose();
      }
    };
  }

  /**
   * The message that a call is receiving; that of a call with one only until its client is done.
   */
  private final class Incoming extends ServerStreamTracer {
    private final Executor home;
    private final int mostBytes;
    private @Nullable Runnable end;
    private BodyBudget.@Nullable Upload upload;
    private boolean isOnly;
    private int bytes;
    private int messages;

    Incoming(Executor home, int mostBytes) {
      this.home = home;
      this.mostBytes = mostBytes;
    }

    @Override
    public Context filterContext(Context context) {
      return context.withValue(INCOMING, this);
    }

    void started(boolean hasOneMessage, Runnable ending) {
      isOnly = hasOneMessage;
      end = ending;
      if (hasOneMessage) {
        upload = begin();
      }
    }

    private BodyBudget.Upload begin() {
      int message = messages;
      return budget.begin(() -> home.execute(() -> tooSlow(message)));
    }

    @Override
    public void inboundWireSize(long more) {
      BodyBudget.Upload current = upload == null ? begin() : upload;
      upload = current;
      bytes += (int) more;
      if (bytes > mostBytes) {
        // As gRPC does at its own limit: this also resets the stream, which closing would not.
        throw Status.RESOURCE_EXHAUSTED
            .withDescription("gRPC message exceeds maximum size " + mostBytes)
            .asRuntimeException();
      }
      if (!current.comes((int) more, (int) more, bytes)) {
        int message = messages;
        // Not at once: gRPC is in the middle of reading.
        home.execute(() -> tooSlow(message));
      }
    }

    @Override
    public void inboundMessageRead(int number, long wireBytes, long uncompressedBytes) {
      if (!isOnly) {
        forget();
      }
    }

    @Override
    public void streamClosed(Status status) {
      forget();
    }

    private void forget() {
      if (upload != null) {
        upload.release();
        upload = null;
      }
      bytes = 0;
      messages++;
    }

    private void tooSlow(int message) {
      if (message == messages && end != null) {
        forget();
        end.run();
      }
    }
  }

  /** A call that may have ended without its handler. */
  private static final class Endable<Q, A> extends SimpleForwardingServerCall<Q, A> {
    private boolean ended;

    Endable(ServerCall<Q, A> call) {
      super(call);
    }

    void end() {
      if (!ended) {
        close(
            Status.UNAVAILABLE.withDescription("The message did not arrive in time."),
            new Metadata());
      }
    }

    @Override
    public void request(int messages) {
      if (!ended) {
        super.request(messages);
      }
    }

    @Override
    public void sendHeaders(Metadata headers) {
      if (!ended) {
        super.sendHeaders(headers);
      }
    }

    @Override
    public void sendMessage(A message) {
      if (!ended) {
        super.sendMessage(message);
      }
    }

    @Override
    public void close(Status status, Metadata trailers) {
      if (!ended) {
        ended = true;
        super.close(status, trailers);
      }
    }
  }
}
