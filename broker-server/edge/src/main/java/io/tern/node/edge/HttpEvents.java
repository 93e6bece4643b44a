package io.tern.node.edge;

import com.google.protobuf.Message;
import io.tern.protocols.Operation;
import io.tern.protocols.StreamingProtocol;
import io.tern.protocols.TernException;
import io.tern.protocols.WireBody;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.impl.HttpServerConnection;
import org.jspecify.annotations.Nullable;

/**
 * The body of a streaming answer over HTTP/2, or in the chunks of HTTP/1.1. {@link Exchange} has
 * written its start.
 *
 * @param ended told when the exchange is over
 */
record HttpEvents(
    HttpServerRequest request, StreamingProtocol protocol, Operation operation, Runnable ended)
    implements EventStreams.Outlet {
  /** The error code CANCEL of HTTP/2. */
  private static final int CANCEL = 8;

  @Override
  public EventStreams.Encoded encode(Message event) {
    WireBody frame = protocol.renderEvent(operation, event);
    return new EventStreams.Encoded(
        frame.array().length,
        () ->
            request
                .response()
                .write(Exchange.buffer(frame))
                .toCompletionStage()
                .toCompletableFuture());
  }

  @Override
  public void end(@Nullable TernException error) {
    HttpServerResponse response = request.response();
    var _ =
        error == null
            ? response.end()
            : response.end(Exchange.buffer(protocol.renderFailure(error)));
    // Only these few bytes are unread, so the connection counts as idle again.
    ended.run();
  }

  @Override
  public void abort() {
    abort(request);
    ended.run();
  }

  /** Ends an answer at once, and drops what the client has not read. */
  static void abort(HttpServerRequest request) {
    if (request.version() != HttpVersion.HTTP_2
        && request.connection() instanceof HttpServerConnection connection) {
      // Closing it through Vert.x would wait until the client has read everything.
      var _ = connection.channelHandlerContext().close();
    } else {
      var _ = request.response().reset(CANCEL);
    }
  }
}
