package io.tern.state.catalogue;

/** Who uses one part of a queue. The part's own partition does not know this. */
public enum PartState {
  /** Senders and receivers use it. */
  OPEN,
  /** Senders skip it, and receivers empty it first. */
  CLOSED,
  /** It is empty, and nobody uses it. A message that still arrives there makes it closed again. */
  IDLE
}
