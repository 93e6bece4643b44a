package io.tern.node.links;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.state.Arn;
import io.tern.state.FeatureLevel;
import io.tern.state.QueueName;
import io.tern.state.catalogue.RedrivePolicy;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the local queue to which a redrive returns a pulled dead letter. The remote only suggests a
 * name: the queue is in the link's account, and has the link's queue as its dead-letter queue,
 * because a redrive checks its caller's permissions on just those queues.
 */
record PulledDeadLetters(CatalogueMirror mirror, LinkDirectory directory, LinkDefinition link) {
  /**
   * The queue that another link pulls the remote one into, or else the one of the same name.
   *
   * @param remoteArn what the remote gave as {@code DeadLetterQueueSourceArn}
   */
  Optional<QueueName> source(String remoteArn) {
    if (!FeatureLevel.ACCOUNTS.in(mirror.cluster().logic())) {
      return Optional.empty();
    }
    return Arn.queue(remoteArn).stream()
        .flatMap(remote ->
            Stream.concat(
                directory.links().stream()
                    .filter(other -> pulls(other, remote))
                    .map(LinkDefinition::queue),
                Stream.of(new QueueName(link.account(), remote.name()))))
        .filter(this::isSource)
        .findFirst();
  }

  private boolean pulls(LinkDefinition other, QueueName remote) {
    String pulled = other.link().getRemoteQueue();
    return other.isPull()
        && other.account().equals(link.account())
        && other.link().getRemote().equals(link.link().getRemote())
        && Arn.queue(pulled).map(remote::equals).orElse(pulled.equals(remote.name()));
  }

  private boolean isSource(QueueName queue) {
    return mirror
        .find(queue)
        .map(found -> RedrivePolicy.of(found.attributes()))
        .filter(policy -> link.queue().equals(policy.target()))
        .isPresent();
  }
}
