package io.tern.node.raft.transport;

import io.tern.node.tls.Certificates;
import io.tern.node.tls.PortTls;
import io.tern.state.limits.ConnectionLimits;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.thirdparty.io.grpc.internal.FixedObjectPool;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcHttp2ConnectionHandler;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalNettyServerCredentials;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiationEvent;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiators;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettySslContextServerCredentials;
import org.apache.ratis.thirdparty.io.grpc.netty.ProtocolNegotiationEvent;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.UnpooledByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2SecurityUtil;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ApplicationProtocolConfig;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.JdkSslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SupportedCipherSuiteFilter;
import org.apache.ratis.thirdparty.io.netty.util.AsciiString;

/**
 * Mutual TLS for Ratis, beside plain text on the same port. It does as {@code GrpcTls} does for our
 * own servers: Ratis brings a gRPC of its own.
 */
public final class RaftTls implements ProtocolNegotiator {
  private final PortTls tls;

  private RaftTls(PortTls tls) {
    this.tls = tls;
    // Netty's first engine loads about 900 classes of Bouncy Castle, too many for an event loop.
    var _ = context().newEngine(UnpooledByteBufAllocator.DEFAULT);
  }

  /** Lets the server speak TLS. */
  static void serve(NettyServerBuilder server, PortTls tls) {
    server
        .protocolNegotiator(new RaftTls(tls))
        .handshakeTimeout(ConnectionLimits.HANDSHAKE_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Lets Ratis prove this node when it calls, and ask the same of the other. */
  public static void call(Parameters parameters, Certificates certificates) {
    GrpcTlsConfig.Builder config = GrpcTlsConfig.newBuilder();
    config
        .setKeyManager(certificates.keys())
        .setTrustManager(certificates.trust())
        .setMutualTls(true)
        .setSslProvider(SslProvider.JDK)
        .setProtocols(PortTls.VERSIONS);
    GrpcConfigKeys.TLS.setConf(parameters, config.build());
  }

  @Override
  public AsciiString scheme() {
    return AsciiString.of("https");
  }

  @Override
  public ChannelHandler newHandler(GrpcHttp2ConnectionHandler calls) {
    return new FirstByte(calls);
  }

  @Override
  public void close() {}

  private ProtocolNegotiator negotiator() {
    return InternalNettyServerCredentials.toNegotiator(
            NettySslContextServerCredentials.create(context()))
        .newNegotiator(new FixedObjectPool<>(tls.certificates().handshakes()));
  }

  private SslContext context() {
    return new JdkSslContext(
        tls.certificates().context(),
        /* isClient= */ false,
        Http2SecurityUtil.CIPHERS,
        SupportedCipherSuiteFilter.INSTANCE,
        new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            "h2"),
        ClientAuth.REQUIRE,
        PortTls.VERSIONS.toArray(String[]::new),
        /* startTls= */ false);
  }

  /** Holds gRPC back until the caller has shown what he speaks. */
  private final class FirstByte extends ChannelInboundHandlerAdapter {
    private final GrpcHttp2ConnectionHandler calls;

    FirstByte(GrpcHttp2ConnectionHandler calls) {
      this.calls = calls;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      if (!(event instanceof ProtocolNegotiationEvent)) {
        context.fireUserEventTriggered(event);
      }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ByteBuf bytes = (ByteBuf) message;
      boolean isTls = PortTls.isHandshake(bytes.getByte(bytes.readerIndex()));
      if (!isTls && !tls.takesPlain()) {
        bytes.release();
        tls.certificates().refused("it connected without TLS, and --node-tls is set to require");
        var _ = context.close();
        return;
      }
      ProtocolNegotiator chosen =
          isTls ? negotiator() : InternalProtocolNegotiators.serverPlaintext();
      context
          .pipeline()
          .replace(this, null, chosen.newHandler(calls))
          .fireUserEventTriggered(InternalProtocolNegotiationEvent.getDefault())
          .fireChannelRead(bytes);
    }
  }
}
