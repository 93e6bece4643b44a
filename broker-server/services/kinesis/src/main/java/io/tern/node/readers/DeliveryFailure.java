package io.tern.node.readers;

/**
 * An attempt at a batch has failed. The message is shown to users, so it must hold no secret. What
 * a destination has answered is added with {@link io.tern.node.outbound.Quotes}.
 */
public final class DeliveryFailure extends Exception {
  private static final long serialVersionUID = 1;

  public DeliveryFailure(String problem) {
    super(problem, null, false, false);
  }
}
