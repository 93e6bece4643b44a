package io.tern.node.edge;

import com.google.protobuf.Message;
import io.tern.node.access.Authenticator;
import io.tern.node.access.Identity;
import io.tern.node.access.Origin;
import io.tern.node.access.RateExceeded;
import io.tern.node.api.AuditLog;
import io.tern.node.api.Caller;
import io.tern.node.api.EventSource;
import io.tern.node.api.Failures;
import io.tern.node.api.OperationHandlers;
import io.tern.node.config.RandomIds;
import io.tern.node.config.WallClock;
import io.tern.node.memory.MemoryShare;
import io.tern.node.metrics.RequestMetrics;
import io.tern.protocols.CredentialScope;
import io.tern.protocols.Decoded;
import io.tern.protocols.Operation;
import io.tern.protocols.StreamingProtocol;
import io.tern.protocols.TernException;
import io.tern.protocols.WireCodec;
import io.tern.protocols.WireProtocol;
import io.tern.protocols.WireRequest;
import io.tern.protocols.WireResponse;
import io.tern.state.limits.AccessLimits;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * One request from bytes to bytes: decode, authenticate, run the operation, render. Whatever goes
 * wrong is answered in the protocol of the request. Runs on the event loop and never blocks.
 */
final class RequestHandler implements Exchange.Handler {
  /** In a second, as older SDKs and newer ones read it. */
  private static final List<WireResponse.Header> COME_BACK =
      List.of(
          new WireResponse.Header("Retry-After", "1"),
          new WireResponse.Header("x-amz-retry-after", "1000"));

  private final WireCodec codec;
  private final OperationHandlers operations;
  private final Authenticator authenticator;
  private final RequestMetrics metrics;
  private final EventStreams events;
  private final Executor workers;
  private final MemoryShare parsing;
  private final WallClock clock;

  RequestHandler(
      WireCodec codec,
      OperationHandlers operations,
      Authenticator authenticator,
      RequestMetrics metrics,
      EventStreams events,
      Executor workers,
      MemoryShare parsing,
      WallClock clock) {
    this.codec = codec;
    this.operations = operations;
    this.authenticator = authenticator;
    this.metrics = metrics;
    this.events = events;
    this.workers = workers;
    this.parsing = parsing;
    this.clock = clock;
  }

  @Override
  public int mostBytes() {
    return Limits.REQUEST_BYTES;
  }

  @Override
  public int mostBytes(WireRequest head) {
    return codec.protocolOf(head).requestBytes();
  }

  @Override
  public void handle(
      WireRequest request,
      Origin origin,
      String baseUrl,
      Executor home,
      CompletableFuture<Void> gone,
      Exchange.Answer answer) {
    Call call = new Call(request, origin, baseUrl, home, gone, answer);
    // The decoded form is reserved if it can be many times as large as the body.
    long bytes = codec.protocolOf(request).decodedBytes(request);
    CompletableFuture<Void> answered =
        bytes == 0 ? call.start() : parsing.run("requests", "requests", bytes, home, call::start);
    var _ =
        answered.exceptionally(failure -> {
          call.failed(failure);
          return null;
        });
  }

  /** Who calls, and what. */
  private record Read(Identity identity, Decoded decoded) {}

  /** One request, from its arrival to its answer. */
  private final class Call {
    private final WireRequest request;
    private final Origin origin;
    private final String baseUrl;
    private final Executor home;
    private final CompletableFuture<Void> gone;
    private final Exchange.Answer answer;
    private final long startedNanos = clock.monotonicNanos();

    Call(
        WireRequest request,
        Origin origin,
        String baseUrl,
        Executor home,
        CompletableFuture<Void> gone,
        Exchange.Answer answer) {
      this.request = request;
      this.origin = origin;
      this.baseUrl = baseUrl;
      this.home = home;
      this.gone = gone;
      this.answer = answer;
    }

    /** Completes when the request is answered, or fails if it has not been. */
    CompletableFuture<Void> start() {
      if (codec.isSlowToRead(request)) {
        return CompletableFuture.completedFuture(workers)
            .thenComposeAsync(pool -> authenticate(pool).thenApply(this::read), workers)
            .whenCompleteAsync((_, _) -> {}, home)
            .thenCompose(this::serve);
      }
      try {
        CompletableFuture<Identity> identity = authenticate(home);
        return identity.isDone()
            ? serve(read(identity.join()))
            : identity.thenApply(this::read).thenCompose(this::serve);
      } catch (RuntimeException | Error failure) {
        // As in a stage of a future: whatever is thrown, the caller gets an answer.
        return CompletableFuture.failedFuture(failure);
      }
    }

    void failed(Throwable failure) {
      TernException error = Failures.told(failure);
      metrics.done("unknown", error.code(), clock.monotonicNanos() - startedNanos);
      answer.accept(renderError(request, error, requestId()));
    }

    private CompletableFuture<Identity> authenticate(Executor executor) {
      if (gone.isDone()) {
        throw new TernException(ErrorCode.SERVICE_UNAVAILABLE);
      }
      if (!authenticator.isOpen()) {
        RequestOrigin.requireAddress(origin);
      }
      return authenticator.authenticate(request, origin, executor);
    }

    private Read read(Identity identity) {
      return new Read(identity, codec.decode(request));
    }

    /**
     * @throws TernException for a request that was signed for another service
     */
    private CompletableFuture<Void> serve(Read read) {
      Decoded decoded = read.decoded();
      authenticator.checkService(read.identity(), decoded.operation().service());
      String trace = request.header("x-amzn-trace-id");
      Caller caller =
          new Caller(
              read.identity(),
              baseUrl,
              trace.isEmpty() ? null : trace,
              metrics.tracing().begin(decoded.request(), request.headers()),
              isBrowser(request),
              home,
              gone);
      LinkPage page = page(request, decoded, caller);
      if (page != null && !request.method().equals("POST")) {
        metrics.done("page", null, clock.monotonicNanos() - startedNanos);
        answer.accept(page.question());
        return CompletableFuture.completedFuture(null);
      }
      return run(decoded, caller)
          .handle((result, failure) -> {
            String requestId = requestId();
            TernException error = failure == null ? null : Failures.told(failure);
            Message message = result instanceof Message whole ? whole : null;
            metrics.done(
                decoded.operation().name(),
                error == null ? null : error.code(),
                clock.monotonicNanos() - startedNanos,
                caller.trace());
            AuditLog.answered(
                operations.auditedArns(), caller, decoded.request(), message, requestId, error);
            if (error instanceof RateExceeded exceeded && exceeded.isFlood()) {
              answer.acceptLater(
                  refused(decoded, page, error, requestId), AccessLimits.FLOOD_DELAY_MILLIS);
            } else if (error != null) {
              answer.accept(refused(decoded, page, error, requestId));
            } else if (message != null) {
              answer.accept(answered(decoded, page, message, requestId));
            } else {
              home.execute(() -> stream(decoded, caller, (EventSource) result, requestId, answer));
            }
            return null;
          });
    }
  }

  private void stream(
      Decoded decoded,
      Caller caller,
      EventSource source,
      String requestId,
      Exchange.Answer answer) {
    answer.stream((StreamingProtocol) decoded.protocol(), decoded.operation(), requestId)
        .ifPresent(outlet -> events.send(source, outlet, caller.home(), caller.gone()));
  }

  private WireResponse answered(
      Decoded decoded, @Nullable LinkPage page, Message message, String requestId) {
    return page == null ? codec.render(decoded, message, requestId) : page.done(message);
  }

  private WireResponse refused(
      Decoded decoded, @Nullable LinkPage page, TernException error, String requestId) {
    WireResponse refusal =
        page == null ? codec.renderError(decoded.protocol(), error, requestId) : page.failed(error);
    return error.code().isThrottling() && !authenticator.isOpen()
        ? refusal.with(COME_BACK)
        : refusal;
  }

  /**
   * What a person is shown instead of an answer for programs; null for programs. Whoever asks for
   * the head of a page wants to see whether it is there, and nothing to happen.
   */
  private static @Nullable LinkPage page(WireRequest request, Decoded decoded, Caller caller) {
    boolean isLooking = caller.userAgentAcceptsHtml() || request.method().equals("HEAD");
    return isLooking && !caller.signed() ? LinkPage.of(decoded.request()).orElse(null) : null;
  }

  /** Whether a request without a body is answered by the question of a {@link LinkPage} alone. */
  boolean isQuestion(WireRequest request) {
    if (request.method().equals("POST")
        || !isBrowser(request)
        || CredentialScope.of(request) != null) {
      return false;
    }
    try {
      return LinkPage.of(codec.decode(request).request()).isPresent();
    } catch (TernException mistake) {
      return false;
    }
  }

  /** The JDK's oldest client claims to like HTML best, and confirms many a subscription. */
  private static boolean isBrowser(WireRequest request) {
    String accept = request.header("accept");
    return accept.contains("text/html") && !accept.contains("image/gif, image/jpeg");
  }

  @Override
  public WireResponse renderError(WireRequest request, TernException error, String requestId) {
    WireProtocol protocol = codec.protocolOf(request);
    return codec.renderError(protocol, error, requestId);
  }

  /** Ends with a message, or with the source of a stream. */
  private CompletableFuture<?> run(Decoded decoded, Caller caller) {
    Operation operation = decoded.operation();
    try {
      return operation.isStreaming() && decoded.protocol() instanceof StreamingProtocol
          ? operations.open(operation, caller, decoded.request())
          : operations.handle(operation, caller, decoded.request());
    } catch (RuntimeException fault) {
      return CompletableFuture.failedFuture(fault);
    }
  }

  /** A fresh id for one request; unique, not unguessable. */
  static String requestId() {
    return RandomIds.next().toString();
  }
}
