package io.tern.command.rpc;

import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptor;
import io.grpc.ConnectivityState;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.NotSslRecordException;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.netty.shaded.io.netty.util.internal.logging.InternalLoggerFactory;
import io.grpc.netty.shaded.io.netty.util.internal.logging.JdkLoggerFactory;
import io.tern.command.output.CommandFailure;
import io.tern.command.output.Exit;
import io.tern.command.output.Printable;
import io.tern.command.values.CommandLimits;
import io.tern.proto.messaging.LocateRequest;
import io.tern.proto.messaging.MessagingGrpc;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.net.ssl.SSLException;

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
   * Connects.
   *
   * @throws CommandFailure when no node can be reached
   */
  static Connection open(
      List<Endpoint> endpoints, ChannelCredentials transport, List<ClientInterceptor> signers) {
    // What gRPC would log is said by our own line.
    ROOT.setLevel(Level.OFF);
    InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
    MultiThreadIoEventLoopGroup thread =
        new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("connection", true), NioIoHandler.newFactory());
    String reason = "";
    for (Endpoint endpoint : endpoints) {
      ManagedChannel channel = channel(endpoint, transport, thread, signers);
      if (isReachable(channel)) {
        return new Connection(channel, thread);
      }
      if (reason.isEmpty() && !(transport instanceof InsecureChannelCredentials)) {
        reason = whyNoTls(channel);
      }
      channel.shutdownNow();
    }
    end(thread);
    throw new CommandFailure(
        Exit.UNREACHABLE,
        "no node answers at "
            + String.join(", ", endpoints.stream().map(Endpoint::toString).toList())
            + reason);
  }

  /** Empty if TLS is not to blame. A channel tells why it failed only to a call. */
  private static String whyNoTls(ManagedChannel channel) {
    if (channel.getState(false) != ConnectivityState.TRANSIENT_FAILURE) {
      return "";
    }
    try {
      var _ =
          MessagingGrpc.newBlockingStub(channel)
              .withDeadlineAfter(CommandLimits.CONNECT_SECONDS, TimeUnit.SECONDS)
              .locate(LocateRequest.getDefaultInstance());
      return "";
    } catch (StatusRuntimeException failure) {
      if (failure.getCause() instanceof NotSslRecordException) {
        return ": the port speaks no TLS; leave out --ca and TERN_CA";
      }
      if (!(failure.getCause() instanceof SSLException refused)) {
        return "";
      }
      String said = String.valueOf(refused.getMessage());
      return said.contains("PKIX path building")
          ? ": its certificate is not signed by an authority of --ca"
          : ": TLS failed: " + Printable.cell(said);
    }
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
        .shutdownGracefully(0, CommandLimits.CLOSE_MILLIS, TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(CommandLimits.CLOSE_MILLIS, TimeUnit.MILLISECONDS);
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
        .maxInboundMessageSize(CommandLimits.ANSWER_BYTES)
        .intercept(signers)
        .build();
  }

  private static boolean isReachable(ManagedChannel channel) {
    CountDownLatch decided = new CountDownLatch(1);
    watch(channel, decided);
    try {
      if (!decided.await(CommandLimits.CONNECT_SECONDS, TimeUnit.SECONDS)) {
        return false;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
    return channel.getState(false) == ConnectivityState.READY;
  }

  private static void watch(ManagedChannel channel, CountDownLatch decided) {
    ConnectivityState state = channel.getState(true);
    if (state == ConnectivityState.IDLE || state == ConnectivityState.CONNECTING) {
      channel.notifyWhenStateChanged(state, () -> watch(channel, decided));
    } else {
      decided.countDown();
    }
  }
}
