package io.tern.chaos.workload;

import io.tern.chaos.history.Recorder;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Since when a stream may have been given its next message. A receive over HTTP begins with its
 * request; a stream brings messages by itself, as many as there is room for, so a message was given
 * no earlier than the oldest room that no message has taken yet. For {@link ReceiveByClient} and
 * {@link ReceiveByStream}.
 */
final class Grants {
  private final Client client;
  private final String node;
  private final Deque<Recorder.Begun> rooms = new ArrayDeque<>();

  /**
   * @param node as in the history
   */
  Grants(Client client, String node) {
    this.client = client;
    this.node = node;
  }

  /** To be called before the stream is told of it. */
  void add(int messages) {
    for (int i = 0; i < messages; i++) {
      rooms.addLast(client.begin(node));
    }
  }

  /** So many messages came together: the begin of their receive. */
  Recorder.Begun take(int messages) {
    Recorder.Begun oldest = rooms.removeFirst();
    for (int i = 1; i < messages; i++) {
      rooms.removeFirst();
    }
    return oldest;
  }

  boolean isEmpty() {
    return rooms.isEmpty();
  }
}
