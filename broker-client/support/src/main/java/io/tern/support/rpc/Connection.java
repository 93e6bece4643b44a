package io.tern.support.rpc;

import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.netty.shaded.io.netty.util.internal.logging.InternalLoggerFactory;
import io.grpc.netty.shaded.io.netty.util.internal.logging.JdkLoggerFactory;
import io.tern.support.CommandFailure;
import io.tern.support.Exit;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;

/**
 * The connection to the first node that can be reached. One thread, no native transport, no logging
 * framework: a command lives shorter than they take to load. For {@link Session}.
 */
final class Connection implements AutoCloseable {
  /** Kept, for a logger that nobody holds forgets its level. */
  private static final Logger ROOT = Logger.getLogger("");

  private final ManagedChannel channel;
  private final MultiThreadIoEventLoopGroup thread;

  private Connection(ManagedChannel channel, MultiThreadIoEventLoopGroup thread) {
    this.channel = channel;
    this.thread = thread;
  }

  /**
   * Connects to the first endpoint that answers. The next one is tried when one has failed or is
   * slow; the slow ones are still waited for.
   *
   * @throws CommandFailure when no node can be reached
   */
  static Connection open(
      List<Endpoint> endpoints,
      ChannelCredentials transport,
      List<ClientInterceptor> signers,
      int timeoutSeconds) {
    // What gRPC would log is said by our own line.
    ROOT.setLevel(Level.OFF);
    InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
    MultiThreadIoEventLoopGroup thread =
        new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("connection", true), NioIoHandler.newFactory());
    int seconds = Math.max(timeoutSeconds, RpcLimits.CONNECT_SECONDS);
    List<ConnectionAttempt> attempts = new ArrayList<>();
    CompletableFuture<ConnectionAttempt> first = new CompletableFuture<>();
    List<CompletableFuture<Void>> ends = new ArrayList<>();
    for (int i = 0; i < endpoints.size() && !first.isDone(); i++) {
      Endpoint endpoint = endpoints.get(i);
      ConnectionAttempt attempt =
          ConnectionAttempt.start(endpoint, () -> channel(endpoint, transport, thread, signers));
      attempts.add(attempt);
      ends.add(
          attempt
              .ended()
              .thenRun(() -> {
                if (attempt.isConnected()) {
                  first.complete(attempt);
                }
              }));
      await(first, ends.getLast(), RpcLimits.CONNECT_SECONDS);
    }
    await(
        first,
        CompletableFuture.allOf(ends.toArray(CompletableFuture<?>[]::new)),
        seconds - RpcLimits.CONNECT_SECONDS);
    if (first.isDone()) {
      attempts.remove(first.join());
      attempts.forEach(ConnectionAttempt::cancel);
      return new Connection(first.join().channel(), thread);
    }
    String reasons = reasons(attempts, seconds);
    attempts.forEach(ConnectionAttempt::cancel);
    end(thread);
    throw new CommandFailure(Exit.UNREACHABLE, "no node answers at " + reasons);
  }

  private static void await(CompletableFuture<?> one, CompletableFuture<?> other, int seconds) {
    var _ =
        CompletableFuture.anyOf(one, other)
            .completeOnTimeout(false, seconds, TimeUnit.SECONDS)
            .join();
  }

  /** Endpoints that failed for the same reason are named together. */
  private static String reasons(List<ConnectionAttempt> attempts, int seconds) {
    Map<String, List<String>> byReason = new LinkedHashMap<>();
    for (ConnectionAttempt attempt : attempts) {
      String reason = attempt.failure().orElse("no answer within " + seconds + " s; see --timeout");
      byReason.computeIfAbsent(reason, _ -> new ArrayList<>()).add(attempt.endpoint().toString());
    }
    return byReason.entrySet().stream()
        .map(each -> String.join(", ", each.getValue()) + ": " + each.getKey())
        .collect(Collectors.joining("; at "));
  }

  ManagedChannel channel() {
    return channel;
  }

  @Override
  public void close() {
    channel.shutdownNow();
    end(thread);
  }

  /** At its end the JVM would wait for a thread that waits for the network. */
  private static void end(MultiThreadIoEventLoopGroup thread) {
    thread
        .shutdownGracefully(0, RpcLimits.CLOSE_MILLIS, TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(RpcLimits.CLOSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  private static ManagedChannel channel(
      Endpoint endpoint,
      ChannelCredentials transport,
      MultiThreadIoEventLoopGroup thread,
      List<ClientInterceptor> signers) {
    return NettyChannelBuilder.forAddress(
            new InetSocketAddress(endpoint.host(), endpoint.port()), transport)
        .directExecutor()
        .eventLoopGroup(thread)
        .channelType(NioSocketChannel.class, InetSocketAddress.class)
        .overrideAuthority(endpoint.toString())
        .disableRetry()
        .disableServiceConfigLookUp()
        .maxInboundMessageSize(RpcLimits.ANSWER_BYTES)
        .intercept(signers)
        .build();
  }
}
