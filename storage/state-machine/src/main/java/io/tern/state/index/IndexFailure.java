package io.tern.state.index;

/**
 * A row of the index cannot be read or written. Other replicas can, so this one must stop instead
 * of rejecting the command.
 */
public final class IndexFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The storage has failed. */
  public IndexFailure(RuntimeException cause) {
    super(cause.getMessage(), cause);
  }

  /** A row is missing or is not as it was written. */
  public IndexFailure(String damage) {
    super("The index is damaged: " + damage);
  }
}
