package io.tern.state;

/**
 * The data has a level of {@link FeatureLevel}, or a service, that this version does not know. Its
 * message is the one line that the operator reads when the node ends.
 */
public final class UnknownFeatureLevel extends IllegalStateException {
  private static final long serialVersionUID = 1;

  UnknownFeatureLevel(String message) {
    super(message);
  }

  /** The log or a checkpoint holds data of a service that this node does not have. */
  public static UnknownFeatureLevel ofService(int number) {
    return new UnknownFeatureLevel(
        "The data belongs to service "
            + number
            + ", which this version does not have: start a version that has it.");
  }
}
