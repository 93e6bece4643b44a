package io.tern.state.queue;

/** How one message lies in its queue; rules ask {@link QueueView#presence}. */
public enum Presence {
  ABSENT,
  READY,
  IN_FLIGHT,
  DELAYED,
  /** Visible, but behind a message of its FIFO group that is in flight. */
  LOCKED
}
