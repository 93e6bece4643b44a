package io.tern.chaos.workload;

import io.tern.chaos.history.Delivery;
import io.tern.chaos.history.Recorder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * Since when a stream may have been given its next message. A receive over HTTP begins with its
 * request; a stream brings messages by itself, as many as there is room for, so a message was given
 * no earlier than the oldest room that no message has taken yet. For {@link ReceiveByClient} and
 * {@link ReceiveByStream}.
 */
final class Grants {
  private static final int REMEMBERED_MESSAGES = 1_000;

  private final Client client;
  private final String node;
  private final Deque<Recorder.Begun> rooms = new ArrayDeque<>();
  private final LinkedHashMap<String, Integer> receiveCounts = new LinkedHashMap<>();
  private final Recorder.Begun opened;

  /**
   * @param node as in the history
   */
  Grants(Client client, String node) {
    this.client = client;
    this.node = node;
    this.opened = client.begin(node);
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

  /**
   * The same for these messages. A node runs several receives of a stream at once. One that arrives
   * after a later receive of the same message was overtaken, and its room was counted for another.
   */
  Recorder.Begun take(List<Delivery> deliveries) {
    boolean wasOvertaken = false;
    for (Delivery each : deliveries) {
      wasOvertaken |=
          receiveCounts.merge(each.messageId(), each.receiveCount(), Math::max)
              > each.receiveCount();
      if (receiveCounts.size() > REMEMBERED_MESSAGES) {
        receiveCounts.pollFirstEntry();
      }
    }
    Recorder.Begun oldest = take(deliveries.size());
    return wasOvertaken ? opened.sibling() : oldest;
  }

  boolean isEmpty() {
    return rooms.isEmpty();
  }
}
