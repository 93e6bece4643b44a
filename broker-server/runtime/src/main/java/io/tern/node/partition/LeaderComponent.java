package io.tern.node.partition;

import java.util.List;

/**
 * Something that lives in partitions. It brings its leader tasks, its calls and its readings; the
 * runtime knows no more of it than this. One object for the node, named once where the node is
 * wired.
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
