package io.tern.node.peers;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.tern.node.connections.ConnectionLimiter;
import io.tern.node.connections.ConnectionLimiter.Place;
import io.tern.state.limits.ConnectionLimits;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Stands where a server of gRPC accepts connections, and lets each in that finds a place. Where all
 * others are busy the newcomer is closed at once: its client takes that as it takes UNAVAILABLE.
 */
public final class GrpcAcceptor extends ChannelInboundHandlerAdapter {
  private final ConnectionLimiter room;

  private GrpcAcceptor(ConnectionLimiter room) {
    this.room = room;
  }

  /** Channels that listen behind a door; for event loops of the best kind that there is. */
  public static ChannelFactory<ServerChannel> of(ConnectionLimiter room) {
    return () -> {
      ServerChannel channel =
          Epoll.isAvailable() ? new EpollServerSocketChannel() : new NioServerSocketChannel();
      channel.pipeline().addLast(new GrpcAcceptor(room));
      return channel;
    };
  }

  /** Event loops for such a channel and its connections. */
  public static EventLoopGroup loops(String name, int count) {
    return new MultiThreadIoEventLoopGroup(
        count,
        // Netty keeps buffers at hand for threads of its own only.
        new DefaultThreadFactory(name, /* daemon= */ true),
        Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
  }

  /** The one of these loops that the caller is on. */
  public static Optional<Executor> current(EventLoopGroup loops) {
    for (EventExecutor loop : loops) {
      if (loop.inEventLoop()) {
        return Optional.of(loop);
      }
    }
    return Optional.empty();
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
