package io.tern.node.grpc;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.tern.node.access.Identity;
import io.tern.node.access.Origin;
import io.tern.node.api.Caller;
import io.tern.node.api.Failures;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.OperationHandlers.Handler;
import io.tern.node.tracing.RequestTrace;
import io.tern.node.users.AppliedApi;
import io.tern.proto.messaging.GetAccountRequest;
import io.tern.proto.messaging.MessagingGrpc;
import io.tern.proto.messaging.ReadAppliedRequest;
import io.tern.proto.messaging.WriteAppliedRequest;
import io.tern.protocols.Operation;
import io.tern.protocols.OperationTable;
import io.tern.state.limits.Limits;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets a node call its own services through gRPC stubs, without a socket and without permission
 * checks. It acts in the node's account and region, and no port leads to it. Only for unary calls.
 */
public final class LocalChannel extends Channel {
  private static final String HOST = "localhost";
  private static final Executor THREADS = Thread::startVirtualThread;

  private final GrpcEndpoint.Apis apis;
  private final List<OperationTable> services;
  private final OperationHandlers handlers;
  private final Identity identity;

  public LocalChannel(GrpcEndpoint.Apis apis) {
    this.apis = apis;
    this.services = apis.tables();
    // A new table takes over the handlers, but not their guard.
    this.handlers = new OperationHandlers(OperationTable.TERN).and(apis.operations());
    this.identity = apis.authenticator().named("", Origin.of(HOST));
  }

  @Override
  public String authority() {
    return HOST;
  }

  @Override
  public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
    return new Call<>(handler(method), Objects.requireNonNullElse(options.getExecutor(), THREADS));
  }

  private Handler<Message, Message> handler(MethodDescriptor<?, ?> method) {
    if (MessagingGrpc.SERVICE_NAME.equals(method.getServiceName())) {
      AppliedApi applied = apis.access().applied();
      return (caller, request) ->
          switch (request) {
            case GetAccountRequest _ -> apis.account(caller);
            case ReadAppliedRequest read -> applied.read(caller, /* isAdministrator= */ true, read);
            case WriteAppliedRequest write ->
                applied.write(caller, /* isAdministrator= */ true, write);
            default -> throw new IllegalArgumentException(method.getFullMethodName());
          };
    }
    Operation operation =
        services.stream()
            .filter(table -> table.grpc().getName().equals(method.getServiceName()))
            .map(table -> table.byAction(String.valueOf(method.getBareMethodName())))
            .filter(Objects::nonNull)
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException(method.getFullMethodName()));
    return (caller, request) -> handlers.handle(operation, caller, request);
  }

  private final class Call<Q, A> extends ClientCall<Q, A> {
    private final Handler<Message, Message> handler;
    private final Executor callbacks;
    private final CompletableFuture<Void> gone = new CompletableFuture<>();
    private @Nullable Listener<A> listener;

    Call(Handler<Message, Message> handler, Executor callbacks) {
      this.handler = handler;
      this.callbacks = callbacks;
    }

    @Override
    public void start(Listener<A> answers, Metadata headers) {
      listener = answers;
    }

    @Override
    public void sendMessage(Q request) {
      Caller caller =
          new Caller(identity, "http://" + HOST, null, RequestTrace.NONE, false, THREADS, gone);
      // The timer store accepts no change until the node has loaded its policies.
      var _ =
          apis.authorizer()
              .informed(caller)
              .thenCompose(_ -> handler.handle(caller, (Message) request))
              .orTimeout(Limits.EXCHANGE_MILLIS, TimeUnit.MILLISECONDS)
              .whenCompleteAsync(this::answer, callbacks);
    }

    @SuppressWarnings("unchecked") // A handler answers with the type of its method.
    private void answer(@Nullable Message result, @Nullable Throwable failure) {
      Listener<A> answers = Objects.requireNonNull(listener);
      gone.complete(null);
      if (failure == null) {
        answers.onMessage((A) Objects.requireNonNull(result));
        answers.onClose(Status.OK, new Metadata());
      } else {
        StatusRuntimeException refusal = GrpcErrors.exception(Failures.told(failure));
        answers.onClose(refusal.getStatus(), Objects.requireNonNull(refusal.getTrailers()));
      }
    }

    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {
      gone.complete(null);
    }

    @Override
    public void request(int messages) {}

    @Override
    public void halfClose() {}
  }
}
