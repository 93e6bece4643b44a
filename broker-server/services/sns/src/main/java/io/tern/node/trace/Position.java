package io.tern.node.trace;

import io.tern.proto.peer.MessageEvent;
import io.tern.proto.peer.SearchCursor;

/** A message's number in one part of a queue. It is never used for another message. */
record Position(long queue, long number) {
  static Position of(MessageEvent event) {
    return new Position(event.getQueue(), event.getNumber());
  }

  static Position of(SearchCursor.Hit hit) {
    return new Position(hit.getQueue(), hit.getNumber());
  }
}
