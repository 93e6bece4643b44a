package io.tern.node.edge;

import io.netty.buffer.Unpooled;
import io.tern.node.access.Origin;
import io.tern.protocols.Operation;
import io.tern.protocols.StreamingProtocol;
import io.tern.protocols.TernException;
import io.tern.protocols.WireBody;
import io.tern.protocols.WireRequest;
import io.tern.protocols.WireResponse;
import io.tern.state.limits.ConnectionLimits;
import io.tern.state.limits.ErrorCode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.internal.buffer.BufferInternal;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One request and its answer on one event loop, with the limits on body and time. */
final class Exchange {
  /** Makes the answer: for the protocols of AWS, or for the console. */
  interface Handler {
    /** How long the body may be. */
    int mostBytes();

    /** The same for a request that is longer than that: its service may allow more. */
    default int mostBytes(WireRequest head) {
      return mostBytes();
    }

    /** Handles the request; the answer is given on the home executor. */
    void handle(
        WireRequest request,
        Origin origin,
        String baseUrl,
        Executor home,
        CompletableFuture<Void> gone,
        Answer answer);

    /** The answer to a request that the server cannot read, or has no room for. */
    WireResponse renderError(WireRequest request, TernException error, String requestId);
  }

  /** Takes the answer, once, on the home executor. */
  interface Answer {
    void accept(WireResponse whole);

    /** Frees the request's body at once, and answers after that time. */
    void acceptLater(WireResponse whole, long millis);

    /** Begins a stream of events; empty if the request has ended meanwhile. */
    Optional<EventStreams.Outlet> stream(
        StreamingProtocol protocol, Operation operation, String requestId);
  }

  private final HttpServerRequest request;
  private final Handler handler;
  private final @Nullable LargeAnswers largeAnswers;
  private final Executor home;
  private final RequestOrigin origin;
  private final BooleanSupplier leaving;
  private final Runnable ended;
  private final CompletableFuture<Void> gone = new CompletableFuture<>();
  private final UploadedBody body = new UploadedBody();
  private final BodyBudget.Upload upload;
  private boolean running;
  private boolean answered;
  private boolean streaming;
  private int mostBytes;

  Exchange(
      HttpServerRequest request,
      Handler handler,
      BodyBudget budget,
      @Nullable LargeAnswers largeAnswers,
      Executor home,
      RequestOrigin origin,
      BooleanSupplier leaving,
      Runnable ended) {
    this.request = request;
    this.handler = handler;
    this.largeAnswers = largeAnswers;
    this.home = home;
    this.origin = origin;
    this.leaving = leaving;
    this.ended = ended;
    this.mostBytes = handler.mostBytes();
    this.upload = budget.begin(() -> home.execute(this::tooSlow));
  }

  /**
   * Reads the request.
   *
   * @param hasRoom whether the node has room for it; otherwise it is refused
   */
  void begin(boolean hasRoom) {
    request.exceptionHandler(lost -> disconnect());
    request.response().exceptionHandler(lost -> disconnect());
    request.response().closeHandler(closed -> disconnect());
    if (!hasRoom) {
      refuse(ErrorCode.SERVICE_UNAVAILABLE);
      return;
    }
    String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
    if (length != null && tooLong(length)) {
      refuse(ErrorCode.REQUEST_ENTITY_TOO_LARGE);
      return;
    }
    if (request.headers().contains(HttpHeaders.EXPECT, HttpHeaders.CONTINUE, true)) {
      var _ = request.response().writeContinue();
    }
    request.handler(this::append);
    request.endHandler(end -> run());
  }

  /** The time for the body, for the answer, or for reading it, is over. */
  void overdue() {
    if (streaming) {
      // Its source decides how long it lasts, and EventStreams how long an event may wait.
      return;
    }
    if (answered) {
      var _ = request.connection().close();
    } else if (running) {
      gone.complete(null);
      refuse(ErrorCode.SERVICE_UNAVAILABLE);
    } else {
      refuse(ErrorCode.REQUEST_TIMEOUT);
    }
  }

  /** Told by the budget, maybe in the moment in which the rest came. */
  private void tooSlow() {
    if (!running && !answered) {
      refuse(ErrorCode.REQUEST_TIMEOUT);
    }
  }

  private boolean tooLong(String contentLength) {
    try {
      return tooLong(Long.parseLong(contentLength));
    } catch (NumberFormatException malformed) {
      return true;
    }
  }

  private boolean tooLong(long bodyBytes) {
    if (bodyBytes > mostBytes) {
      mostBytes = handler.mostBytes(EarlyErrors.head(request));
    }
    return bodyBytes > mostBytes;
  }

  private void append(Buffer chunk) {
    if (answered) {
      return;
    }
    int length = chunk.length();
    int bodyBytes = body.length() + length;
    if (tooLong(bodyBytes)) {
      refuse(ErrorCode.REQUEST_ENTITY_TOO_LARGE);
      return;
    }
    if (!upload.comes(length, body.memoryFor(length), bodyBytes)) {
      refuse(ErrorCode.SERVICE_UNAVAILABLE);
      return;
    }
    body.append(length, chunk::getBytes);
  }

  private void run() {
    if (answered) {
      return;
    }
    if (!upload.complete()) {
      refuse(ErrorCode.REQUEST_TIMEOUT);
      return;
    }
    running = true;
    RequestOrigin.Resolved from = origin.resolve();
    handler.handle(
        EarlyErrors.withBody(request, body.whole()),
        from.origin(),
        from.baseUrl(),
        home,
        gone,
        new Reply());
  }

  /** An answer before the request was read: the rest of the body is not waited for. */
  private void refuse(ErrorCode code) {
    if (request.version() != HttpVersion.HTTP_2) {
      request.response().putHeader("connection", "close");
    }
    answer(
        handler.renderError(
            EarlyErrors.withBody(request, body.start()),
            new TernException(code),
            RequestHandler.requestId()));
  }

  private void answer(WireResponse wire) {
    if (!answered && largeAnswers != null && largeAnswers.takes(wire.content())) {
      largeAnswers
          .admit(request, wire.content(), home, this::sent)
          .ifPresentOrElse(transfer -> send(wire, transfer), this::refuseAnswer);
    } else if (writeHead(wire)) {
      var _ = request.response().end(buffer(wire.content())).onComplete(written -> sent());
    }
  }

  private void sent() {
    gone.complete(null);
    ended.run();
  }

  private void send(WireResponse wire, LargeAnswers.Transfer transfer) {
    if (writeHead(wire)) {
      transfer.start();
    } else {
      transfer.end();
    }
  }

  private void refuseAnswer() {
    answer(
        handler.renderError(
            EarlyErrors.head(request),
            new TernException(
                ErrorCode.SERVICE_UNAVAILABLE,
                "The node holds too many answers that clients have not read yet. Please try again."),
            RequestHandler.requestId()));
  }

  /** Small bodies are copied: Vert.x writes its own kind of buffer with less work. */
  static Buffer buffer(WireBody body) {
    return body.length() <= ConnectionLimits.UPLOAD_STEP_BYTES
        ? Buffer.buffer(body.length()).appendBytes(body.array(), 0, body.length())
        : BufferInternal.buffer(Unpooled.wrappedBuffer(body.array(), 0, body.length()));
  }

  /** False if the request has been answered already, or nobody waits for the answer. */
  private boolean writeHead(WireResponse wire) {
    if (answered) {
      return false;
    }
    release();
    HttpServerResponse response = request.response();
    if (response.closed() || response.ended()) {
      sent();
      return false;
    }
    response.setStatusCode(wire.status());
    if (!wire.contentType().isEmpty()) {
      response.putHeader("Content-Type", wire.contentType());
    }
    for (WireResponse.Header header : wire.headers()) {
      response.putHeader(header.name(), header.value());
    }
    if (leaving.getAsBoolean() && request.version() == HttpVersion.HTTP_1_1) {
      response.putHeader("Connection", "close");
    }
    return true;
  }

  private void disconnect() {
    if (!answered || streaming) {
      release();
      gone.complete(null);
    }
    ended.run();
  }

  private void release() {
    answered = true;
    upload.release();
    body.clear();
  }

  /** What the handler answers through. */
  private final class Reply implements Answer {
    @Override
    public void accept(WireResponse whole) {
      answer(whole);
    }

    @Override
    public void acceptLater(WireResponse whole, long millis) {
      upload.release();
      body.clear();
      CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, home)
          .execute(() -> answer(whole));
    }

    @Override
    public Optional<EventStreams.Outlet> stream(
        StreamingProtocol protocol, Operation operation, String requestId) {
      WireResponse start = protocol.renderStart(requestId);
      if (!writeHead(start)) {
        gone.complete(null);
        return Optional.empty();
      }
      streaming = true;
      var _ = request.response().setChunked(true).write(buffer(start.content()));
      return Optional.of(new HttpEvents(request, protocol, operation, ended));
    }
  }
}
