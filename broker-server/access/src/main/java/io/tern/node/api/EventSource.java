package io.tern.node.api;

import com.google.protobuf.Message;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The answer of an operation that returns a stream. The edge asks for an event only when it has
 * sent the one before, so a client that reads slowly slows the source down. When the stream ends,
 * for whatever reason, the edge completes {@link Caller#gone}.
 */
@FunctionalInterface
public interface EventSource {
  /** The next event, or nothing at the end. Called on the caller's own executor. */
  CompletableFuture<Optional<Message>> next();
}
