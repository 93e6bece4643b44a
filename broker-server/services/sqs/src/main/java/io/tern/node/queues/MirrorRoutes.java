package io.tern.node.queues;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.state.MoveTarget;
import io.tern.state.QueueName;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.Limits;
import io.tern.state.limits.QueueAttributes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Where queues are, as the catalogue's mirror says; for the leader tasks of a term. */
public final class MirrorRoutes implements QueueRoutes {
  private final CatalogueMirror mirror;
  private final PartRotation turns = new PartRotation();
  private final Supplier<CompletableFuture<Void>> barrier;

  /**
   * @param barrier ends when the mirror has all that the catalogue took before
   */
  public MirrorRoutes(CatalogueMirror mirror, Supplier<CompletableFuture<Void>> barrier) {
    this.mirror = mirror;
    this.barrier = barrier;
  }

  /** Each step of a task asks again, so the parts of a queue that is spread take turns. */
  @Override
  public Optional<MoveTarget> find(QueueName name) {
    return mirror
        .find(name)
        .map(QueueDefinition::openParts)
        .map(open -> open.get(turns.next(open.size())).target(name));
  }

  @Override
  public List<MoveTarget> findParts(QueueName name) {
    QueueDefinition queue = mirror.find(name).orElse(null);
    return queue == null || !queue.attributes().containsKey(QueueAttributes.FIFO_QUEUE)
        ? find(name).stream().toList()
        : queue.openParts().stream().map(part -> part.target(name)).toList();
  }

  @Override
  public CompletableFuture<Void> caughtUp() {
    return barrier.get().orTimeout(Limits.CALL_MILLIS, TimeUnit.MILLISECONDS);
  }
}
