package io.tern.node.service;

import io.tern.proto.console.ResourceRoute;
import io.tern.state.Arn;
import io.tern.state.QueueName;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Where the resources of one type send. Dead-letter detection and the warnings before a deletion
 * read this, in all accounts and regions. No method may block.
 */
public interface Routes<D> {
  /** A route and the resource that it belongs to. */
  record Entry<D>(D owner, ResourceRoute route) {}

  /** Those that have this ARN as their target or their dead-letter queue. */
  Stream<Entry<D>> to(String arn);

  /** Those whose failed deliveries go to a dead-letter queue. Their conditions may be left out. */
  Stream<Entry<D>> withDeadLetters();

  /**
   * Whether a caller who may describe the resource may also see a part of it.
   *
   * @param sender the part, such as a schedule of a group; an asterisk for all routes
   * @param allows whether the caller may perform an action on an ARN
   */
  default boolean maySee(D resource, String sender, BiPredicate<String, String> allows) {
    return true;
  }

  /** Fetches the routes that are not in the catalogue. */
  default CompletableFuture<Void> refresh() {
    return CompletableFuture.completedFuture(null);
  }

  /** Counts the changes of dead-letter queues that {@link #refresh} has found. */
  default long changes() {
    return 0;
  }

  /**
   * Whether the route has this ARN as its target or its dead-letter queue. A queue has an ARN in
   * every region.
   */
  static boolean leadsTo(ResourceRoute route, String arn) {
    Optional<QueueName> queue = Arn.queue(arn);
    return Stream.of(route.getTarget(), route.getDeadLetterQueue())
        .anyMatch(end -> queue.isPresent() ? queue.equals(Arn.queue(end)) : end.equals(arn));
  }

  /** A route without a condition or a dead-letter queue. */
  static ResourceRoute.Builder between(String source, String target) {
    return ResourceRoute.newBuilder().setSource(source).setTarget(target);
  }
}
