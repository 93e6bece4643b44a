package io.tern.node.catalogue;

import io.tern.state.Arn;
import io.tern.state.QueueName;
import java.util.Optional;

/**
 * Finds the queue of this cluster that takes a subscription's notifications. For the ARN of a
 * remote queue, that is the buffer queue of the link that has the ARN as its name.
 */
public final class SubscribedQueues {
  private SubscribedQueues() {}

  /** The queue, which need not exist; empty if the endpoint is not a queue's ARN. */
  public static Optional<QueueName> of(CatalogueMirror mirror, String endpoint) {
    return Arn.queue(endpoint).map(named -> buffer(mirror, endpoint).orElse(named));
  }

  /** Empty unless the ARN is that of a remote queue with a link. */
  public static Optional<QueueName> buffer(CatalogueMirror mirror, String arn) {
    return mirror.resource(LinkKeys.link(arn)).map(LinkKeys::localQueue);
  }
}
