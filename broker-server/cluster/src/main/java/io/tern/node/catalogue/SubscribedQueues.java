package io.tern.node.catalogue;

import io.tern.state.Arn;
import io.tern.state.QueueName;
import io.tern.state.catalogue.ResourceKey;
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

  /** The name of the remote that claims the queue; it need not have a link to it yet. */
  public static Optional<String> remote(CatalogueMirror mirror, String arn) {
    ResourceKey all = LinkKeys.remote("");
    return mirror.resources(all.kind(), "", "", all.name(), "", Integer.MAX_VALUE).stream()
        .filter(remote ->
            remote
                .attributes()
                .getOrDefault(LinkKeys.QUEUE_ARNS, "")
                .lines()
                .anyMatch(each -> covers(each, arn)))
        .map(remote -> LinkKeys.name(remote.key()))
        .findFirst();
  }

  /** Whether an ARN that may end in * includes the other. */
  public static boolean covers(String pattern, String arn) {
    return pattern.endsWith("*")
        ? arn.startsWith(pattern.substring(0, pattern.length() - 1))
        : arn.equals(pattern);
  }

  /** Empty unless the ARN is that of a remote queue with a link. */
  public static Optional<QueueName> buffer(CatalogueMirror mirror, String arn) {
    return mirror.resource(LinkKeys.link(arn)).map(LinkKeys::localQueue);
  }
}
