package io.tern.node.edge;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.tern.node.tls.PortTls;
import io.tern.state.limits.ConnectionLimits;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * Looks at the first byte of a connection, and puts TLS before Vert.x if the client begins with it:
 * Vert.x itself cannot serve both on one port. {@link HttpAcceptor} puts it first in line.
 */
final class HttpTls extends ChannelInboundHandlerAdapter {
  /** HTTP/1.1 for all who offer it, for the reasons of {@link UpgradeFilter}. */
  private static final String[] PROTOCOLS = {"http/1.1", "h2", "http/1.0"};

  private static final String REASON =
      "This port takes TLS only: use https:// in place of http://\n";
  private static final String REFUSAL =
      "HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain\r\nConnection: close\r\n"
          + "Content-Length: "
          + REASON.length()
          + "\r\n\r\n"
          + REASON;

  private final PortTls tls;
  private @Nullable Future<?> closing;
  private boolean isRefused;

  HttpTls(PortTls tls) {
    this.tls = tls;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    // Plain clients may connect long before they ask.
    if (!tls.takesPlain()) {
      closeAfter(context, ConnectionLimits.HANDSHAKE_MILLIS);
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    stayOpen();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    if (isRefused || !bytes.isReadable()) {
      bytes.release();
    } else if (PortTls.isHandshake(bytes.getByte(bytes.readerIndex()))) {
      context.pipeline().replace(this, "tls", handler());
      context.fireChannelRead(bytes);
    } else if (tls.takesPlain()) {
      context.pipeline().remove(this);
      context.fireChannelRead(bytes);
    } else {
      bytes.release();
      refuse(context);
    }
  }

  private SslHandler handler() {
    SSLEngine engine = tls.certificates().context().createSSLEngine();
    engine.setUseClientMode(false);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setProtocols(PortTls.VERSIONS.toArray(String[]::new));
    parameters.setApplicationProtocols(PROTOCOLS);
    engine.setSSLParameters(parameters);
    SslHandler handler = new SslHandler(engine, tls.certificates().handshakes());
    handler.setHandshakeTimeoutMillis(ConnectionLimits.HANDSHAKE_MILLIS);
    return handler;
  }

  /** To close at once would take the answer from a client that is still sending. */
  private void refuse(ChannelHandlerContext context) {
    isRefused = true;
    var _ =
        context
            .writeAndFlush(Unpooled.copiedBuffer(REFUSAL, StandardCharsets.US_ASCII))
            .addListener(written -> {
              var _ = ((DuplexChannel) context.channel()).shutdownOutput();
            });
    closeAfter(context, ConnectionLimits.REFUSAL_READ_MILLIS);
  }

  private void closeAfter(ChannelHandlerContext context, long millis) {
    stayOpen();
    closing =
        context
            .executor()
            .schedule(
                () -> {
                  var _ = context.close();
                },
                millis,
                TimeUnit.MILLISECONDS);
  }

  private void stayOpen() {
    if (closing != null) {
      closing.cancel(false);
    }
  }
}
