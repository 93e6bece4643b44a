package io.tern.node.edge;

import io.tern.node.access.Origin;
import io.tern.protocols.Operation;
import io.tern.protocols.StreamingProtocol;
import io.tern.protocols.TernException;
import io.tern.protocols.WireCodec;
import io.tern.protocols.WireRequest;
import io.tern.protocols.WireResponse;
import io.tern.state.limits.ConnectionLimits;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Handles the large writes of one event loop on a thread of their own. Each takes milliseconds, for
 * which the small requests of queues would otherwise wait. {@link BodyBudget} limits their number.
 */
record BulkRequests(RequestHandler handler, WireCodec codec, ThreadPoolExecutor thread)
    implements Exchange.Handler {
  private static final int IDLE_SECONDS = 60;

  /** The thread exists only while there are such requests. */
  static BulkRequests of(RequestHandler handler, WireCodec codec) {
    ThreadPoolExecutor thread =
        new ThreadPoolExecutor(
            1,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("bulk-requests").factory());
    thread.allowCoreThreadTimeOut(true);
    return new BulkRequests(handler, codec, thread);
  }

  @Override
  public int mostBytes() {
    return handler.mostBytes();
  }

  @Override
  public int mostBytes(WireRequest head) {
    return handler.mostBytes(head);
  }

  @Override
  public void handle(
      WireRequest request,
      Origin origin,
      String baseUrl,
      Executor home,
      CompletableFuture<Void> gone,
      Exchange.Answer answer) {
    if (request.body().length > ConnectionLimits.SMALL_REQUEST_BYTES
        && codec.protocolOf(request).writesBulk(request)) {
      Runnable task =
          () -> handler.handle(request, origin, baseUrl, thread, gone, new OnLoop(answer, home));
      thread.execute(task);
      // The budget no longer counts the body of a client that has gone.
      var _ = gone.thenRun(() -> thread.remove(task));
    } else {
      handler.handle(request, origin, baseUrl, home, gone, answer);
    }
  }

  @Override
  public WireResponse renderError(WireRequest request, TernException error, String requestId) {
    return handler.renderError(request, error, requestId);
  }

  private record OnLoop(Exchange.Answer answer, Executor loop) implements Exchange.Answer {
    @Override
    public void accept(WireResponse whole) {
      loop.execute(() -> answer.accept(whole));
    }

    @Override
    public void acceptLater(WireResponse whole, long millis) {
      loop.execute(() -> answer.acceptLater(whole, millis));
    }

    @Override
    public Optional<EventStreams.Outlet> stream(
        StreamingProtocol protocol, Operation operation, String requestId) {
      throw new IllegalStateException(
          operation.name() + " writes bulk data and answers with events");
    }
  }
}
