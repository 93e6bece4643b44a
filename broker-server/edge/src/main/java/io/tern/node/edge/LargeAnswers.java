package io.tern.node.edge;

import io.tern.node.config.HeapBudget;
import io.tern.node.config.WallClock;
import io.tern.protocols.WireBody;
import io.tern.protocols.WireCodec;
import io.tern.state.limits.ConnectionLimits;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Sends the large answers of a port. Those that clients have not read yet share a budget, and one
 * whose client has stopped reading is aborted when another needs its room.
 */
final class LargeAnswers {
  /** Small enough to stay in the processor's cache on its way to the socket. */
  private static final int SLICE_BYTES = 128 * 1_024;

  private final WireCodec codec;
  private final long budgetBytes = HeapBudget.ofThisNode().unreadAnswerBytes();
  private final BodyBudget ofBulkReads;

  /**
   * Bulk reads must not displace the answer to a receive, which has already hidden its messages.
   */
  private final BodyBudget ofOthers;

  LargeAnswers(WireCodec codec, WallClock clock) {
    this.codec = codec;
    this.ofBulkReads = new BodyBudget(clock, budgetBytes);
    this.ofOthers = new BodyBudget(clock, budgetBytes);
  }

  /** Whether this class sends that answer. */
  boolean takes(WireBody body) {
    return body.length() > SLICE_BYTES;
  }

  /**
   * Reserves room for an answer; empty if there is none.
   *
   * @param ended told when the exchange is over
   */
  Optional<Transfer> admit(
      HttpServerRequest request, WireBody body, Executor home, Runnable ended) {
    BodyBudget unread =
        codec.protocolOf(EarlyErrors.head(request)).readsBulk() ? ofBulkReads : ofOthers;
    BodyBudget.Upload held = unread.begin(() -> home.execute(() -> HttpEvents.abort(request)));
    // An answer that is larger than the budget is sent when no other is.
    long mostBytes = budgetBytes - ConnectionLimits.SMALL_REQUEST_BYTES_HELD;
    int bytes = (int) Math.min(body.memoryBytes() + SLICE_BYTES, mostBytes);
    if (held.comes(0, bytes, bytes)) {
      return Optional.of(new Transfer(request.response(), body, held, ended));
    }
    held.release();
    return Optional.empty();
  }

  /** One answer that has its room. It is used on the connection's event loop only. */
  record Transfer(
      HttpServerResponse response, WireBody body, BodyBudget.Upload held, Runnable ended) {

    /** Sends the body; the status and the other headers have been set. */
    void start() {
      response.putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length()));
      send(body.slices(SLICE_BYTES), 0);
    }

    void end() {
      held.release();
      ended.run();
    }

    private void send(Supplier<WireBody> slices, int from) {
      WireBody next = slices.get();
      int bytes = next.length();
      Buffer slice = Exchange.buffer(next);
      boolean isLast = from + bytes == body.length();
      var _ =
          (isLast ? response.end(slice) : response.write(slice))
              .onComplete(written -> {
                if (isLast || written.failed() || response.closed()) {
                  end();
                } else {
                  var _ = held.comes(bytes, 0, 0);
                  send(slices, from + bytes);
                }
              });
    }
  }
}
