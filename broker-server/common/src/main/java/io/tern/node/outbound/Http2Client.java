package io.tern.node.outbound;

import io.tern.node.config.WallClock;
import io.tern.node.outbound.WebExchange.Answer;
import io.tern.node.outbound.WebExchange.Unanswered;
import io.tern.state.limits.DeliveryLimits;
import io.tern.state.limits.PushLimits;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Http2ClientConfig;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConfig;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.http.StreamResetException;
import io.vertx.core.net.KeyCertOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Lasting HTTP/2 connections through {@link Egress} to one host that the operator has chosen. A
 * request that gets no answer ends only its stream, unless its whole connection has been silent.
 *
 * <p>Vert.x's pool opens a connection for each waiting request, and sends no pings. This class
 * opens one at a time, and only while the others are full. One event loop owns all its state.
 */
public final class Http2Client implements AutoCloseable {
  private static final long CANCEL = 8;
  private static final Duration DRAIN = Duration.ofMillis(DeliveryLimits.EGRESS_MILLIS);

  private final Egress egress;
  private final WallClock clock;
  private final Context loop;
  private final HttpClientAgent client;
  private final SequencedSet<Call> waiting = new LinkedHashSet<>();

  /** Those that take requests. The first with room gets the next, so that spare ones fall idle. */
  private final List<Connection> connections = new ArrayList<>();

  /** Attempts to connect that have not ended, including those that nobody waits for any more. */
  private int attempts;

  /** An attempt is awaited, or the pause after a failed one has not ended. */
  private boolean isOpening;

  /**
   * @param identity the client's certificate, or null for none
   */
  public Http2Client(Egress egress, @Nullable KeyManagerFactory identity, WallClock clock) {
    this.egress = egress;
    this.clock = clock;
    this.loop = egress.context();
    HttpClientConfig config =
        egress
            .clientConfig(/* keepsAlive= */ true)
            .setVersions(HttpVersion.HTTP_2, HttpVersion.HTTP_1_1)
            .setHttp2Config(
                new Http2ClientConfig()
                    .setInitialSettings(new Http2Settings().setPushEnabled(false))
                    .setMultiplexingLimit(PushLimits.STREAMS));
    // Only this ends an attempt whose server has vanished after the TLS handshake.
    config.getTcpConfig().getTransportConfig().setSoKeepAlive(true);
    this.client =
        egress
            .builder(identity == null ? null : KeyCertOptions.wrap(identity))
            .with(config)
            .build();
  }

  /** Makes one request, and reads the start of the response. The future never fails. */
  public CompletableFuture<Answer> exchange(WebExchange.Request request, long timeoutMillis) {
    RunningExchange running = RunningExchange.forStatus(request.body());
    return egress.run(
        request,
        running,
        timeoutMillis,
        routes -> {
          Call call = new Call(request, routes, running);
          loop.runOnContext(_ -> begin(call));
        });
  }

  /** Open requests may still end. */
  @Override
  public void close() {
    var _ = client.shutdown(DRAIN);
  }

  private void begin(Call call) {
    if (waiting.size() >= DeliveryLimits.EGRESS_EXCHANGES) {
      call.running.end(Unanswered.notSent("too many requests wait for a connection"));
      return;
    }
    var _ =
        call.running
            .answer()
            .thenRun(() ->
                loop.runOnContext(_ -> {
                  waiting.remove(call);
                  call.leave();
                  dispatch();
                }));
    waiting.addLast(call);
    dispatch();
  }

  private void dispatch() {
    while (!waiting.isEmpty()) {
      Connection free = connections.stream().filter(Connection::hasRoom).findFirst().orElse(null);
      if (free == null) {
        if (!isOpening && connections.size() + attempts < PushLimits.CONNECTIONS) {
          open(waiting.getFirst().address, waiting.getFirst().routes);
        }
        return;
      }
      free.send(waiting.removeFirst());
    }
  }

  private void open(WebAddress address, List<Route> routes) {
    isOpening = true;
    attempts++;
    var _ =
        connect(address, routes.getFirst())
            .andThen(made -> {
              attempts--;
              if (made.succeeded()) {
                connections.add(new Connection(made.result()));
              }
            })
            .timeout(DeliveryLimits.EGRESS_MILLIS, TimeUnit.MILLISECONDS)
            .onComplete(_ -> resume(), failure -> failed(address, routes, failure));
  }

  private Future<HttpClientConnection> connect(WebAddress address, Route route) {
    try {
      return client.connect(egress.target(address, route));
    } catch (IllegalStateException _) {
      return Future.failedFuture("the client is closed");
    }
  }

  private void failed(WebAddress address, List<Route> routes, Throwable failure) {
    if (routes.size() > 1) {
      open(address, routes.subList(1, routes.size()));
    } else if (connections.isEmpty()) {
      isOpening = false;
      Answer none = routes.getFirst().failure(rootCause(failure));
      while (!waiting.isEmpty()) {
        waiting.removeFirst().running.end(none);
      }
    } else {
      // The server may limit connections. The open ones serve those who wait.
      loop.owner().setTimer(PushLimits.RECONNECT_MILLIS, _ -> resume());
    }
  }

  private void resume() {
    isOpening = false;
    dispatch();
  }

  /** A failed TLS handshake names its reason only there. */
  private static Throwable rootCause(Throwable failure) {
    Throwable cause = failure.getCause();
    return cause == null ? failure : rootCause(cause);
  }

  private long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - nanos);
  }

  private final class Call {
    private final WebAddress address;
    private final RequestOptions options;
    private final List<Route> routes;
    private final RunningExchange running;
    private int resends = PushLimits.RESENDS;
    private @Nullable Connection connection;

    Call(WebExchange.Request request, List<Route> routes, RunningExchange running) {
      this.address = request.address();
      this.options = Egress.describe(new RequestOptions(), request);
      this.routes = routes;
      this.running = running;
    }

    void leave() {
      if (connection != null) {
        connection.release();
        connection = null;
      }
    }

    void resend() {
      resends--;
      loop.runOnContext(_ -> {
        leave();
        if (!running.answer().isDone()) {
          waiting.addFirst(this);
        }
        dispatch();
      });
    }
  }

  private final class Connection implements IdleConnections.Idle {
    private final HttpClientConnection http;
    private final long checking;
    private int calls;
    private boolean isRetired;

    /** When it was made or gave its last answer to a request. */
    private long answeredNanos = clock.monotonicNanos();

    private long pingedNanos = answeredNanos;
    private boolean awaitsPong;

    Connection(HttpClientConnection http) {
      this.http = http;
      this.checking = loop.owner().setPeriodic(PushLimits.CHECK_MILLIS, _ -> check());
      // What a server does wrong ends its requests; it is not an event of this node.
      http.exceptionHandler(_ -> {}).shutdownHandler(_ -> retire()).closeHandler(_ -> retire());
      egress.idle().add(this);
    }

    boolean hasRoom() {
      return calls < http.maxActiveStreams();
    }

    void send(Call call) {
      if (call.running.answer().isDone()) {
        return;
      }
      call.connection = this;
      if (calls++ == 0) {
        egress.idle().remove(this);
      }
      var _ =
          http.request(call.options)
              .onComplete(opened -> write(call, opened), failure -> refused(call, failure));
    }

    void release() {
      if (--calls == 0 && !isRetired) {
        egress.idle().add(this);
      }
    }

    @Override
    public void evict() {
      loop.runOnContext(_ -> {
        if (calls == 0) {
          retire();
        }
      });
    }

    private void write(Call call, HttpClientRequest opened) {
      long sentNanos = clock.monotonicNanos();
      var _ = opened.response().onSuccess(_ -> answeredNanos = clock.monotonicNanos());
      call.running.send(
          opened,
          call.resends == 0 ? null : call::resend,
          () -> loop.runOnContext(_ -> abort(opened, sentNanos)));
    }

    private void refused(Call call, Throwable failure) {
      retire();
      if (call.resends == 0) {
        call.running.end(call.routes.getFirst().failure(failure));
      } else {
        call.resend();
      }
    }

    private void abort(HttpClientRequest opened, long sentNanos) {
      Throwable failure = opened.response().cause();
      // Vert.x logs an error if a stream is reset after it was closed.
      if (failure instanceof HttpClosedException || failure instanceof StreamResetException) {
        return;
      }
      var _ = opened.reset(CANCEL);
      // A request that spent its time waiting for a stream says nothing about the connection.
      if (millisSince(sentNanos) > DRAIN.toMillis() / 3 && answeredNanos - sentNanos <= 0) {
        // A firewall forgets all connections at once, and each would cost another timeout.
        connections.stream()
            .filter(each -> each.answeredNanos - sentNanos <= 0)
            .toList()
            .forEach(Connection::retire);
      }
    }

    private void check() {
      long quietMillis = millisSince(answeredNanos);
      boolean hasPings = http.protocolVersion() == HttpVersion.HTTP_2;
      if (awaitsPong && Math.min(quietMillis, millisSince(pingedNanos)) >= PushLimits.PONG_MILLIS) {
        // Its requests fail at once, and are sent again.
        retire(Duration.ZERO);
      } else if (calls == 0
          && quietMillis
              >= (hasPings ? PushLimits.IDLE_CONNECTION_MILLIS : PushLimits.PING_MILLIS)) {
        retire();
      } else if (hasPings
          && !awaitsPong
          && Math.min(quietMillis, millisSince(pingedNanos)) >= PushLimits.PING_MILLIS) {
        awaitsPong = true;
        pingedNanos = clock.monotonicNanos();
        var _ = http.ping(Buffer.buffer(new byte[Long.BYTES])).onSuccess(_ -> awaitsPong = false);
      }
    }

    private void retire() {
      retire(DRAIN);
    }

    /** It takes no more requests, and closes when its open ones have ended or that time is up. */
    private void retire(Duration drain) {
      if (!isRetired) {
        isRetired = true;
        connections.remove(this);
        egress.idle().remove(this);
        loop.owner().cancelTimer(checking);
        var _ = http.shutdown(drain);
        loop.runOnContext(_ -> dispatch());
      }
    }
  }
}
