package io.tern.state;

/** A queue that messages are moved to, and where it is. */
public record MoveTarget(QueueId queue, PartitionId partition, QueueName name) {
  private static final QueueName NO_NAME = new QueueName("", "");

  /** The delivery queue of a subscription, which has no name. */
  public static MoveTarget ofDeliveryQueue(QueueId queue, PartitionId home) {
    return new MoveTarget(queue, home, NO_NAME);
  }

  public boolean isDeliveryQueue() {
    return name.equals(NO_NAME);
  }
}
