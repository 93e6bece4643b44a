package io.tern.node.events;

import io.tern.node.targets.Event;

/**
 * An event as it reaches a bus.
 *
 * @param millis when that was
 * @param isForwarded whether a rule of another bus has sent it
 */
record Arrival(
    String id,
    String source,
    String detailType,
    String json,
    long millis,
    String traceHeader,
    boolean isForwarded) {
  Arrival(Event event, long millis, String traceHeader) {
    this(
        event.id(), event.source(), event.detailType(), event.toJson(), millis, traceHeader, false);
  }
}
