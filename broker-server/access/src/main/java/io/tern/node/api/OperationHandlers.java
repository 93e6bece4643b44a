package io.tern.node.api;

import com.google.protobuf.Message;
import io.tern.node.access.AuditEvent;
import io.tern.node.access.SourceIdentity;
import io.tern.protocols.Needs;
import io.tern.protocols.Operation;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Which method answers which operation; filled service by service, then read by the edge.
 * Operations without a method are refused as unsupported.
 */
public final class OperationHandlers {

  /** Answers one operation. */
  @FunctionalInterface
  public interface Handler<Q extends Message, A> {
    CompletableFuture<? extends A> handle(Caller caller, Q request);
  }

  private record Row<Q extends Message>(
      Class<Q> request, Handler<Q, ?> handler, Consumer<Message> validation) {
    CompletableFuture<?> handle(Caller caller, Message message) {
      if (!caller.signed()) {
        validation.accept(message);
      }
      return handler.handle(caller, request.cast(message));
    }

    Row<Q> validated(Consumer<Message> check) {
      return new Row<>(request, handler, validation.andThen(check));
    }

    Row<Q> checked(Consumer<Message> check) {
      return new Row<>(
          request,
          (caller, message) -> {
            check.accept(message);
            return handler.handle(caller, message);
          },
          validation);
    }

    Row<Q> aside(int bytes, Executor pool) {
      return new Row<>(
          request,
          (caller, message) ->
              message.getSerializedSize() <= bytes
                  ? handler.handle(caller, message).thenApply(answer -> (Object) answer)
                  : caller.bringHome(
                      CompletableFuture.completedFuture(message)
                          .thenComposeAsync(
                              asked ->
                                  handler
                                      .handle(caller.at(pool), asked)
                                      .thenApply(answer -> (Object) answer),
                              pool)),
          validation);
    }

    Row<Q> after(Supplier<CompletableFuture<?>> part) {
      return new Row<>(
          request,
          (caller, message) -> {
            CompletableFuture<?> made = part.get();
            return made.isDone()
                ? handler.handle(caller, message)
                : caller
                    .bringHome(made)
                    .thenCompose(
                        _ -> handler.handle(caller, message).thenApply(answer -> (Object) answer));
          },
          validation);
    }
  }

  /** Lets requests pass before anything is done with them, as {@link RequestAuthorizer} does. */
  @FunctionalInterface
  public interface Guard {
    CompletableFuture<Void> admit(Needs needs, Caller caller, Message request);

    /** Gets the result of every request, whether it was admitted or not. */
    default void count(Caller caller, Message request, CompletableFuture<?> result) {}
  }

  /** Decides when a request may run, and learns when it has ended. */
  public interface Gate {
    <A> CompletableFuture<A> pass(Caller caller, Supplier<CompletableFuture<A>> request);
  }

  private final String service;
  private final Map<String, Row<?>> rows = new HashMap<>();
  private Guard guard = (_, _, _) -> RequestAuthorizer.PASSED;
  private @Nullable Gate gate;
  private AuditLog.Arns auditedArns =
      new AuditLog.Arns((_, _) -> Optional.empty(), AuditEvent.Types.NONE, _ -> Map.of(), _ -> {});

  /**
   * A table without handlers.
   *
   * @param service whose operations are added: a name of {@link io.tern.protocols.OperationTable}
   */
  public OperationHandlers(String service) {
    this.service = service;
  }

  /** Adds the handler of an operation of the table's service. */
  public <Q extends Message> void add(
      String operation, Class<Q> request, Handler<Q, Message> handler) {
    rows.put(Operation.key(service, operation), new Row<>(request, handler, _ -> {}));
  }

  /** Adds the handler of an operation that answers with a stream. */
  public <Q extends Message> void addStreaming(
      String operation, Class<Q> request, Handler<Q, EventSource> handler) {
    rows.put(Operation.key(service, operation), new Row<>(request, handler, _ -> {}));
  }

  /**
   * The same table, whose requests are validated even before their resources are looked up for the
   * permission check. A caller without credentials is told about those first.
   *
   * @param validation throws {@link TernException}
   */
  public OperationHandlers validated(Consumer<Message> validation) {
    OperationHandlers validating = new OperationHandlers(service);
    rows.forEach((key, row) -> validating.rows.put(key, row.validated(validation)));
    return validating;
  }

  /**
   * The same table, whose requests are checked before anything else is done with them.
   *
   * @param check throws {@link TernException}
   */
  public OperationHandlers checked(Consumer<Message> check) {
    OperationHandlers checking = new OperationHandlers(service);
    rows.forEach((key, row) -> checking.rows.put(key, row.checked(check)));
    return checking;
  }

  /**
   * The same table, whose long requests are handled by a pool: reading them takes an event loop too
   * much of others' time.
   *
   * @param bytes of a request that is not long yet
   */
  public OperationHandlers aside(int bytes, Executor pool) {
    OperationHandlers beside = new OperationHandlers(service);
    rows.forEach((key, row) -> beside.rows.put(key, row.aside(bytes, pool)));
    return beside;
  }

  /**
   * The same table, whose requests wait.
   *
   * @param part made for each request; what the service cannot do without
   */
  public OperationHandlers after(Supplier<CompletableFuture<?>> part) {
    OperationHandlers waiting = new OperationHandlers(service);
    rows.forEach((key, row) -> waiting.rows.put(key, row.after(part)));
    return waiting;
  }

  /** Takes the handlers of another service in as well. */
  public OperationHandlers and(OperationHandlers other) {
    rows.putAll(other.rows);
    return this;
  }

  /** Has every request of every service pass this guard first. */
  public OperationHandlers guarded(Guard asked) {
    guard = asked;
    return this;
  }

  /**
   * Has every request of this table, but not of a table that takes its handlers in, pass a gate.
   */
  public void behind(Gate passed) {
    gate = passed;
  }

  /** Sets how the audit log finds what the requests of this table are about. */
  public OperationHandlers audited(AuditLog.Arns arns) {
    auditedArns = arns;
    return this;
  }

  public AuditLog.Arns auditedArns() {
    return auditedArns;
  }

  /** The keys of the operations that have a handler. */
  public Set<String> operations() {
    return new TreeSet<>(rows.keySet());
  }

  /** Runs the operation; errors a caller can cause fail the future with TernException. */
  public CompletableFuture<? extends Message> handle(
      Operation operation, Caller caller, Message given) {
    return run(operation, false, caller, given);
  }

  /** The same for an operation that answers with a stream. */
  public CompletableFuture<EventSource> open(Operation operation, Caller caller, Message given) {
    return run(operation, true, caller, given);
  }

  private <A> CompletableFuture<A> run(
      Operation operation, boolean isStreaming, Caller caller, Message given) {
    CompletableFuture<A> result =
        gate == null
            ? runNow(operation, isStreaming, caller, given)
            : gate.pass(caller, () -> runNow(operation, isStreaming, caller, given));
    guard.count(caller, given, result);
    return result;
  }

  @SuppressWarnings("unchecked") // A handler returns what the description of its operation says.
  private <A> CompletableFuture<A> runNow(
      Operation operation, boolean isStreaming, Caller caller, Message given) {
    Row<?> row = operation.isStreaming() == isStreaming ? rows.get(operation.key()) : null;
    if (row == null) {
      return CompletableFuture.failedFuture(
          new TernException(
              ErrorCode.UNSUPPORTED_OPERATION,
              "The operation " + operation.name() + " is not supported yet."));
    }
    try {
      Message request = SourceIdentity.inherited(caller.identity(), given);
      if (caller.signed()) {
        row.validation().accept(request);
      }
      CompletableFuture<Void> leave = guard.admit(operation.needs(), caller, request);
      return RequestAuthorizer.hasPassed(leave)
          ? (CompletableFuture<A>) row.handle(caller, request)
          : leave.thenCompose(_ -> (CompletableFuture<A>) row.handle(caller, request));
    } catch (TernException mistake) {
      return CompletableFuture.failedFuture(mistake);
    }
  }
}
