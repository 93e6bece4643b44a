package io.tern.node.events;

import io.tern.node.targets.Event;
import java.util.List;

/**
 * An event as it reaches a bus.
 *
 * @param ids by which a trace finds it, including those that it had before this bus
 * @param millis when it arrived
 * @param isForwarded whether a rule of another bus has sent it
 */
record Arrival(
    String id,
    List<String> ids,
    String source,
    String detailType,
    String json,
    long millis,
    String traceHeader,
    boolean isForwarded) {
  Arrival(Event event, long millis, String traceHeader) {
    this(
        event.id(),
        List.of(event.id()),
        event.source(),
        event.detailType(),
        event.toJson(),
        millis,
        traceHeader,
        false);
  }
}
