package io.tern.support.rpc;

import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.netty.channel.ConnectTimeoutException;
import io.grpc.netty.shaded.io.netty.handler.ssl.NotSslRecordException;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.tern.proto.messaging.LocateRequest;
import io.tern.proto.messaging.MessagingGrpc;
import io.tern.support.Printable;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

/**
 * Connects to one endpoint until that succeeds, fails for a reason other than slowness, or is
 * cancelled. For {@link Connection}, which limits the time.
 */
final class ConnectionAttempt {
  private final Endpoint endpoint;
  private final Supplier<ManagedChannel> channels;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile ManagedChannel channel;
  private volatile boolean isConnected;
  private volatile String failure = "";

  private ConnectionAttempt(Endpoint endpoint, Supplier<ManagedChannel> channels) {
    this.endpoint = endpoint;
    this.channels = channels;
    this.channel = channels.get();
  }

  static ConnectionAttempt start(Endpoint endpoint, Supplier<ManagedChannel> channels) {
    ConnectionAttempt attempt = new ConnectionAttempt(endpoint, channels);
    attempt.watch(slowness());
    return attempt;
  }

  Endpoint endpoint() {
    return endpoint;
  }

  CompletableFuture<Void> ended() {
    return ended;
  }

  boolean isConnected() {
    return isConnected;
  }

  ManagedChannel channel() {
    return channel;
  }

  /** Why it failed; empty while it goes on. */
  Optional<String> failure() {
    return Optional.of(failure).filter(text -> !text.isEmpty());
  }

  void cancel() {
    ended.complete(null);
    channel.shutdownNow();
  }

  /** Done once a try that begins now counts as slow. */
  private static Future<Boolean> slowness() {
    return new CompletableFuture<Boolean>()
        .completeOnTimeout(true, RpcLimits.CONNECT_SECONDS, TimeUnit.SECONDS);
  }

  private void watch(Future<Boolean> slow) {
    ConnectivityState state = channel.getState(true);
    switch (state) {
      case IDLE, CONNECTING -> channel.notifyWhenStateChanged(state, () -> watch(slow));
      case READY -> {
        isConnected = true;
        ended.complete(null);
      }
      case TRANSIENT_FAILURE -> askWhy(slow);
      case SHUTDOWN -> ended.complete(null);
    }
  }

  /** A channel tells why it failed only to a call. */
  private void askWhy(Future<Boolean> slow) {
    Futures.addCallback(
        MessagingGrpc.newFutureStub(channel).locate(LocateRequest.getDefaultInstance()),
        new FutureCallback<Object>() {
          @Override
          public void onSuccess(Object answer) {
            watch(slow);
          }

          @Override
          public void onFailure(Throwable error) {
            failed(Objects.requireNonNullElse(error.getCause(), error), slow);
          }
        },
        Runnable::run);
  }

  /** Both ends give up a handshake after fixed times, which a busy machine can exceed. */
  private void failed(Throwable cause, Future<Boolean> slow) {
    if (ended.isDone()) {
      return;
    }
    Optional<String> lasting = lastingReason(cause);
    if (channel.getState(false) == ConnectivityState.READY) {
      watch(slow);
    } else if (lasting.isEmpty() && slow.isDone()) {
      channel.shutdownNow();
      channel = channels.get();
      watch(slowness());
      if (ended.isDone() && !isConnected) {
        channel.shutdownNow();
      }
    } else {
      failure = lasting.orElseGet(() -> "the connection failed: " + said(cause));
      ended.complete(null);
    }
  }

  /** Empty where another try may succeed. */
  private static Optional<String> lastingReason(Throwable cause) {
    return switch (cause) {
      case ConnectTimeoutException _, SslHandshakeTimeoutException _ -> Optional.empty();
      case NotSslRecordException _ ->
          Optional.of("the port speaks no TLS; leave out --ca and TERN_CA");
      case SSLException _ when said(cause).contains("PKIX path building") ->
          Optional.of("its certificate is not signed by a certificate authority in --ca");
      case SSLException _ -> Optional.of("TLS failed: " + said(cause));
      case UnresolvedAddressException _, UnknownHostException _ -> Optional.of("unknown host");
      case ConnectException _ when said(cause).contains("refused") ->
          Optional.of("connection refused");
      default -> Optional.empty();
    };
  }

  private static String said(Throwable cause) {
    return Printable.cell(Objects.requireNonNullElse(cause.getMessage(), "it was closed"));
  }
}
