package io.tern.node.edge;

import com.google.protobuf.Message;
import io.tern.node.access.Origin;
import io.tern.node.api.AuditLog;
import io.tern.node.api.Caller;
import io.tern.node.api.Failures;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.config.ConsoleMode;
import io.tern.node.tracing.RequestTrace;
import io.tern.proto.console.GetSessionRequest;
import io.tern.proto.console.MayRequest;
import io.tern.proto.console.MayResult;
import io.tern.proto.console.SignInRequest;
import io.tern.proto.console.SignOutRequest;
import io.tern.protocols.ConsoleJson;
import io.tern.protocols.Operation;
import io.tern.protocols.TernException;
import io.tern.protocols.WireRequest;
import io.tern.protocols.WireResponse;
import io.tern.state.limits.ConnectionLimits;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * One call of the console's page from bytes to bytes, through the same gate and handlers as an
 * SDK's. Made by {@link ConsolePages}; runs on the event loop and never blocks.
 */
final class ConsoleCall implements Exchange.Handler {
  private final Operation operation;
  private final ConsoleMode leastMode;
  private final ConsoleCookie visit;
  private final ConsolePages.Parts node;

  /**
   * Refuses what can be refused before the body is read.
   *
   * @throws TernException for an operation that the mode lacks, or that he must sign in for
   */
  ConsoleCall(String name, ConsoleCookie visit, ConsolePages.Parts node) {
    ConsoleOperations.Offered offered =
        ConsoleOperations.named(name)
            .orElseThrow(() -> new TernException(ErrorCode.UNKNOWN_OPERATION));
    this.operation = offered.operation();
    this.leastMode = offered.mode();
    this.visit = visit;
    this.node = node;
    if (operation.needs().isSaid()) {
      var _ = visit.identity();
    }
    if (!visit.mode().includes(leastMode)) {
      node.metrics().done(operation.name(), ErrorCode.ACCESS_DENIED, 0);
      throw new TernException(
          ErrorCode.ACCESS_DENIED,
          "The console is in the mode %s. %s needs a node with --console %s."
              .formatted(visit.mode().optionValue(), operation.name(), leastMode.optionValue()));
    }
  }

  @Override
  public int mostBytes() {
    return leastMode == ConsoleMode.METRICS
        ? ConnectionLimits.CONSOLE_QUESTION_BYTES
        : Limits.REQUEST_BYTES;
  }

  @Override
  public void handle(
      WireRequest request,
      Origin origin,
      String baseUrl,
      Executor home,
      CompletableFuture<Void> gone,
      Exchange.Answer answer) {
    long started = node.clock().monotonicNanos();
    Supplier<Caller> caller =
        () ->
            new Caller(
                visit.identity(), visit.awsUrl(), null, RequestTrace.NONE, false, home, gone);
    var _ =
        CompletableFuture.completedFuture(request.body())
            .thenCompose(body -> run(ConsoleJson.read(operation, body), caller, home))
            .thenApplyAsync(result -> ConsoleJson.render(operation, result), home)
            .whenCompleteAsync(
                (rendered, failure) -> {
                  TernException error = failure == null ? null : Failures.told(failure);
                  node.metrics()
                      .done(
                          operation.name(),
                          error == null ? null : error.code(),
                          node.clock().monotonicNanos() - started);
                  answer.accept(error == null ? rendered : ConsoleJson.renderError(error));
                },
                home);
  }

  @Override
  public WireResponse renderError(WireRequest request, TernException error, String requestId) {
    return ConsoleJson.renderError(error);
  }

  private CompletableFuture<Message> run(Message asked, Supplier<Caller> caller, Executor home) {
    return switch (asked) {
      case GetSessionRequest _ -> CompletableFuture.completedFuture(visit.session());
      case SignInRequest given -> visit.signIn(given, home).thenApply(session -> session);
      case SignOutRequest _ -> CompletableFuture.completedFuture(visit.signOut());
      case MayRequest may -> CompletableFuture.completedFuture(may(caller.get(), may));
      default -> audited(caller.get(), asked);
    };
  }

  private CompletableFuture<Message> audited(Caller caller, Message asked) {
    return visit
        .services()
        .operations()
        .handle(operation, caller, asked)
        .handleAsync(
            (result, failure) -> {
              TernException error = failure == null ? null : Failures.told(failure);
              AuditLog.answeredUnlessPolled(
                  visit.services().operations().auditedArns(), caller, asked, error);
              if (error != null) {
                throw error;
              }
              return visit.mode() == ConsoleMode.METRICS ? MetricsModeFilter.of(result) : result;
            },
            caller.home());
  }

  private MayResult may(Caller caller, MayRequest asked) {
    RequestAuthorizer authorizer = visit.services().authorizer();
    return MayResult.newBuilder()
        .addAllAllowed(
            asked.getActionsList().stream()
                .distinct()
                .filter(ConsoleOperations.actions(visit.mode())::contains)
                .filter(action -> authorizer.allows(caller, action, asked.getResource()))
                .toList())
        .build();
  }
}
