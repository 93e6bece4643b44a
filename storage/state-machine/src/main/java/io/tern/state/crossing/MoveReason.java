package io.tern.state.crossing;

/** Why a message crosses from one queue to another. */
public enum MoveReason {
  /** It was received too often. */
  DEAD_LETTER,

  /** A move task takes it out of a dead-letter queue, or somebody has chosen it. */
  REDRIVE,

  /** Its destination was not there; it goes back to where it was. */
  RETURN,

  /**
   * It is a notification by value: one that could not be delivered to the world and goes to the
   * subscription's dead-letter queue, or one that is replayed. Nobody takes it back.
   */
  UNDELIVERED,
  /**
   * A subscription's dead letter goes back to its delivery queue. Unlike a redriven message, it
   * stays a notification.
   */
  REDELIVERY,

  /**
   * Somebody has moved it to a dead-letter queue. It is a new message there, as after a redrive,
   * but knows its source. Needs {@code FeatureLevel.BOUNDED_MOVES}.
   */
  SET_ASIDE
}
