package io.tern.node.memory;

/**
 * How a connector's recent attempts have ended. That decides which quotas its reservations count
 * towards.
 */
public final class DeliveryHealth {
  enum State {
    HEALTHY,
    /** It has not tried yet, or has failed once since its last success. */
    UNKNOWN,
    FAILING
  }

  private State state = State.UNKNOWN;

  public synchronized void succeeded() {
    state = State.HEALTHY;
  }

  public synchronized void failed() {
    state = state == State.HEALTHY ? State.UNKNOWN : State.FAILING;
  }

  synchronized State state() {
    return state;
  }
}
