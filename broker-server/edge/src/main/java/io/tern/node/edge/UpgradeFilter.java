package io.tern.node.edge;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.vertx.core.http.impl.http2.codec.Http1xUpgradeToH2CHandler;

/**
 * Keeps HTTP/1.1 for clients that only offer more, as Java's own does with each first request:
 * where they get HTTP/2 they fail beyond a number of requests at once, and with a body that waits
 * for leave. Who begins with HTTP/2 is served so. {@link HttpAcceptor} puts it first in line.
 */
final class UpgradeFilter extends ChannelInboundHandlerAdapter {
  /**
   * Enough to tell HTTP/1.1 from the first words of HTTP/2, after which Vert.x has its handlers.
   */
  private static final int TELLING_BYTES = 3;

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (isInPlace(context) || !(message instanceof ByteBuf bytes)) {
      context.fireChannelRead(message);
      return;
    }
    int telling = Math.min(TELLING_BYTES, bytes.readableBytes());
    context.fireChannelRead(bytes.readRetainedSlice(telling));
    boolean isSettled = isInPlace(context) || telling == TELLING_BYTES;
    if (bytes.isReadable()) {
      context.fireChannelRead(bytes);
    } else {
      bytes.release();
    }
    if (isSettled && !context.isRemoved()) {
      context.pipeline().remove(this);
    }
  }

  /** Puts the part that reads headers before the handler that would upgrade, once it is there. */
  private boolean isInPlace(ChannelHandlerContext context) {
    ChannelHandlerContext upgrade = context.pipeline().context(Http1xUpgradeToH2CHandler.class);
    if (upgrade == null) {
      return false;
    }
    if (context.pipeline().get(Headers.class) == null) {
      context.pipeline().addBefore(upgrade.name(), null, new Headers());
    }
    return true;
  }

  /** Removes the offer from every request: Vert.x accepts the first, and rejects later ones. */
  private static final class Headers extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (message instanceof HttpRequest request) {
        HttpHeaders headers = request.headers();
        if (headers.containsValue(HttpHeaderNames.UPGRADE, "h2c", true)) {
          headers.remove(HttpHeaderNames.UPGRADE);
        }
      }
      context.fireChannelRead(message);
    }
  }
}
