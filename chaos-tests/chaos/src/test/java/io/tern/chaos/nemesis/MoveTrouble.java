package io.tern.chaos.nemesis;

import io.tern.chaos.nemesis.ReplicaMoves.Move;
import java.util.Set;

/** What happens to nodes while replicas move. {@link ReplicaMoves} asks it again and again. */
interface MoveTrouble {
  /** For a membership change without any fault. */
  MoveTrouble NONE = _ -> {};

  /**
   * Makes trouble if it is time for it, and ends it.
   *
   * @param moves those under way
   */
  void look(Set<Move> moves);

  /** All is well again, as far as it was this that hurt. */
  default void end() {}

  /** What was done, for the reader of a report; empty for nothing. */
  default String told() {
    return "";
  }
}
