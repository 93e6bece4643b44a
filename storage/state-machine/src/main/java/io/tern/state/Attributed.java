package io.tern.state;

/** Names the queue, topic or stream that work is done for, in the traffic of a partition. */
public interface Attributed {
  /** The kind is a noun for people. The ID is unique within it, or 0 if there is none. */
  record Source(String kind, long id) {
    public static Source of(QueueId queue) {
      return new Source("queue", queue.whole().number());
    }

    public static Source of(TopicId topic) {
      return new Source("topic", topic.number());
    }
  }

  Source trafficSource();
}
