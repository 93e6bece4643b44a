package io.tern.node.edge;

import com.google.protobuf.Message;
import io.tern.node.api.EventSource;
import io.tern.node.api.Failures;
import io.tern.node.config.HeapBudget;
import io.tern.node.config.WallClock;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the streaming answers of one port, one event of each at a time. The events that clients
 * have not read yet share a budget: a stream whose client has stopped reading is aborted when
 * another needs its room, or after {@link Limits#EXCHANGE_MILLIS}.
 */
public final class EventStreams {
  /** The way to one client, over HTTP or gRPC. It is used on the connection's event loop only. */
  public interface Outlet {
    Encoded encode(Message event);

    /** Ends the stream after all that was sent; the error is null for a normal end. */
    void end(@Nullable TernException error);

    /** Ends the stream at once, and drops what the client has not read. */
    void abort();
  }

  /**
   * An event that is ready to be sent.
   *
   * @param send completes when the node no longer holds the bytes
   */
  public record Encoded(int bytes, Supplier<CompletableFuture<Void>> send) {}

  private final BodyBudget unread;

  public EventStreams(WallClock clock) {
    this(clock, HeapBudget.ofThisNode().unreadEventBytes());
  }

  EventStreams(WallClock clock, long mostBytes) {
    this.unread = new BodyBudget(clock, mostBytes);
  }

  /**
   * Sends all events of the source. Call it on the home executor.
   *
   * @param gone the caller's; it is completed when the stream ends
   */
  public void send(EventSource source, Outlet outlet, Executor home, CompletableFuture<Void> gone) {
    new Pump(source, outlet, home, gone).start();
  }

  /** Aborts the streams that nobody reads; called about once a second. */
  public void abortStalled() {
    unread.endStalled(Limits.EXCHANGE_MILLIS);
  }

  /** One stream. */
  private final class Pump {
    private final EventSource source;
    private final Outlet outlet;
    private final Executor home;
    private final CompletableFuture<Void> gone;
    private BodyBudget.@Nullable Upload held;

    Pump(EventSource source, Outlet outlet, Executor home, CompletableFuture<Void> gone) {
      this.source = source;
      this.outlet = outlet;
      this.home = home;
      this.gone = gone;
    }

    void start() {
      var _ = gone.thenRunAsync(this::release, home);
      pull();
    }

    private void pull() {
      release();
      if (gone.isDone()) {
        return;
      }
      CompletableFuture<Boolean> sent =
          CompletableFuture.completedFuture(source)
              .thenCompose(EventSource::next)
              .thenComposeAsync(this::send, home);
      var _ =
          sent.whenCompleteAsync(
              (wasEvent, failure) -> {
                if (failure == null && wasEvent) {
                  pull();
                } else if (gone.complete(null)) {
                  outlet.end(failure == null ? null : Failures.told(failure));
                }
              },
              home);
    }

    private CompletableFuture<Boolean> send(Optional<Message> event) {
      if (event.isEmpty() || gone.isDone()) {
        return CompletableFuture.completedFuture(false);
      }
      Encoded encoded = outlet.encode(event.get());
      held = unread.begin(() -> home.execute(this::abort));
      if (!held.comes(0, encoded.bytes(), encoded.bytes())) {
        throw new TernException(
            ErrorCode.SERVICE_UNAVAILABLE,
            "The node holds too many events that clients have not read yet. Please try again.");
      }
      return encoded
          .send()
          .get()
          .handle((_, lost) -> {
            if (lost != null) {
              home.execute(this::abort);
            }
            return true;
          });
    }

    private void abort() {
      if (gone.complete(null)) {
        outlet.abort();
      }
    }

    private void release() {
      if (held != null) {
        held.release();
        held = null;
      }
    }
  }
}
