package io.tern.node.peers;

import io.grpc.internal.FixedObjectPool;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.NettySslContextServerCredentials;
import io.grpc.netty.ProtocolNegotiationEvent;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.util.AsciiString;
import io.tern.node.tls.Certificates;
import io.tern.node.tls.PortTls;
import io.tern.state.limits.ConnectionLimits;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/** TLS for our servers of gRPC, beside plain text on the same port, and for calls to nodes. */
public final class GrpcTls implements ProtocolNegotiator {
  private final PortTls tls;

  private GrpcTls(PortTls tls) {
    this.tls = tls;
    // Netty's first engine loads about 900 classes of Bouncy Castle, too many for an event loop.
    var _ = context().newEngine(UnpooledByteBufAllocator.DEFAULT);
  }

  /** Lets the server speak TLS. */
  public static void serve(NettyServerBuilder server, PortTls tls) {
    server
        .protocolNegotiator(new GrpcTls(tls))
        .handshakeTimeout(ConnectionLimits.HANDSHAKE_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Lets the channel prove this node, and ask the same of the other. */
  static NettyChannelBuilder call(NettyChannelBuilder channel, Certificates certificates) {
    try {
      return channel.sslContext(
          GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
              .protocols(PortTls.VERSIONS)
              .keyManager(certificates.keys())
              .trustManager(certificates.trust())
              .build());
    } catch (SSLException missing) {
      throw new UncheckedIOException(missing);
    }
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
        tls.certificates().isMutual() ? ClientAuth.REQUIRE : ClientAuth.NONE,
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
