package io.tern.node.tracing;

import io.tern.proto.content.EventOrigin;
import io.tern.proto.content.MessageContent;
import java.util.Optional;
import java.util.UUID;

/** One request as a trace shows it. By itself it does nothing: most requests are in no trace. */
public interface RequestTrace {
  /** Of a request that is in no trace. */
  RequestTrace NONE = new RequestTrace() {};

  /**
   * The header to store with a message of this request, so that its trace goes on.
   *
   * @param given the sender's own header, or empty
   */
  default String header(String given, UUID messageId) {
    return given;
  }

  /** What a message of this request stores, if the request delivers an event. */
  default Optional<EventOrigin> event() {
    return Optional.empty();
  }

  /** W3C's header that continues the trace at whoever is sent it; empty for none. */
  default String traceparent() {
    return "";
  }

  /** This message is about to be handed to the one who made the request. */
  default void received(String queue, MessageContent content) {}

  /**
   * Ends the request.
   *
   * @param error its type, empty for none
   * @param measurement taken within the trace, which may become the example of its figure
   */
  default void end(String error, Runnable measurement) {
    measurement.run();
  }
}
