package io.tern.node.raft.transport;

import io.tern.node.connections.ConnectionLimiter;
import io.tern.node.connections.ConnectionLimiter.Place;
import io.tern.state.limits.ConnectionLimits;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelFactory;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.ServerChannel;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.Epoll;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.EpollServerSocketChannel;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioServerSocketChannel;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2ConnectionAdapter;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2ConnectionHandler;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2Stream;

/**
 * Stands where Ratis accepts connections, and lets each in that finds a place. It does as {@code
 * GrpcAcceptor} does for our own servers: Ratis brings a gRPC of its own.
 */
final class RaftAcceptor extends ChannelInboundHandlerAdapter {
  private final ConnectionLimiter room;

  private RaftAcceptor(ConnectionLimiter room) {
    this.room = room;
  }

  /** Channels that listen behind a door; for event loops of the best kind that there is. */
  static ChannelFactory<ServerChannel> of(ConnectionLimiter room) {
    return () -> {
      ServerChannel channel =
          Epoll.isAvailable() ? new EpollServerSocketChannel() : new NioServerSocketChannel();
      channel.pipeline().addLast(new RaftAcceptor(room));
      return channel;
    };
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object accepted) {
    Channel connection = (Channel) accepted;
    Optional<Place> found = room.enter(place -> close(connection, place));
    if (found.isEmpty()) {
      connection.unsafe().closeForcibly();
      return;
    }
    Place place = found.get();
    var _ = connection.closeFuture().addListener(closed -> place.gone());
    connection.pipeline().addLast(new FirstBytes(place));
    context.fireChannelRead(accepted);
    acceptWithRoom(context);
  }

  /**
   * On the loop of the connection: a call that came meanwhile keeps it. gRPC says goodbye and waits
   * for an answer, which does not come from one that never spoke, or is dead.
   */
  private static void close(Channel connection, Place place) {
    connection
        .eventLoop()
        .execute(() -> {
          if (connection.pipeline().get(FirstBytes.class) != null) {
            hangUp(connection, place);
          } else if (place.isLeft()) {
            var _ = connection.close();
            var _ =
                connection
                    .eventLoop()
                    .schedule(
                        () -> hangUp(connection, place),
                        ConnectionLimits.GOODBYE_MILLIS,
                        TimeUnit.MILLISECONDS);
          }
        });
  }

  /** Closes next to the network, where gRPC is not asked. */
  private static void hangUp(Channel connection, Place place) {
    ChannelHandlerContext first = connection.pipeline().firstContext();
    if (first != null && place.isLeft()) {
      var _ = first.close();
    }
  }

  /** Whoever comes now waits with the kernel until those that were closed are gone. */
  private void acceptWithRoom(ChannelHandlerContext context) {
    boolean isBehind = room.isBehind();
    context.channel().config().setAutoRead(!isBehind);
    if (isBehind) {
      var _ =
          context
              .executor()
              .schedule(
                  () -> acceptWithRoom(context),
                  ConnectionLimits.ACCEPT_PAUSE_MILLIS,
                  TimeUnit.MILLISECONDS);
    }
  }

  /** Waits until gRPC has made its part of the connection, which knows of the calls. */
  private static final class FirstBytes extends ChannelInboundHandlerAdapter {
    private final Place place;

    FirstBytes(Place place) {
      this.place = place;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      listen(context);
      context.fireChannelRead(bytes);
      // The bytes that end a handshake of TLS may bring the first calls with them.
      listen(context);
    }

    private void listen(ChannelHandlerContext context) {
      Http2ConnectionHandler calls = context.pipeline().get(Http2ConnectionHandler.class);
      if (calls != null && !context.isRemoved()) {
        for (int open = calls.connection().numActiveStreams(); open > 0; open--) {
          var _ = place.begins();
        }
        calls.connection().addListener(new Calls(place));
        context.pipeline().remove(this);
      }
    }
  }

  /** Tells the place of each call and of its end. */
  private static final class Calls extends Http2ConnectionAdapter {
    private final Place place;

    Calls(Place place) {
      this.place = place;
    }

    @Override
    public void onStreamActive(Http2Stream stream) {
      var _ = place.begins();
    }

    @Override
    public void onStreamClosed(Http2Stream stream) {
      place.ends();
    }
  }
}
