package io.tern.state.catalogue;

import java.util.List;

/**
 * Where a queue's messages go once the queue has been moved or pinned.
 *
 * @param states one for each part, at least one of them open
 * @param isPinned whether the planner leaves the queue where it is
 * @param reason why it last moved, for people; empty if it never has
 * @param movedMillis wall clock of that move; 0 if there was none
 */
public record QueueLayout(
    List<PartState> states, boolean isPinned, String reason, long movedMillis) {

  public QueueLayout {
    states = List.copyOf(states);
  }

  QueueLayout with(List<PartState> newStates) {
    return new QueueLayout(newStates, isPinned, reason, movedMillis);
  }

  QueueLayout pinned(boolean pins) {
    return new QueueLayout(states, pins, reason, movedMillis);
  }
}
