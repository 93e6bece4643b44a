package io.tern.node.partition;

import java.util.List;

/**
 * The part of a service that runs at the leaders of partitions: its tasks, its calls and its
 * metrics. A node has one object of each.
 */
@FunctionalInterface
public interface LeaderComponent {

  /** A term is about to begin: adds the leader tasks that this component has in it, if any. */
  void join(LeaderTerm term);

  /** What its leaders answer for other nodes. */
  default List<LeaderCall<?, ?>> calls() {
    return List.of();
  }

  /** Brings its meters up to date; called every few seconds, by one thread that may block. */
  default void read() {}
}
