package io.tern.node.queues;

import io.tern.node.partition.LeaderPorts;
import io.tern.state.MoveTarget;
import io.tern.state.QueueName;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** For a partition from which nothing is moved to queues of others. */
public record NoRoutes() implements LeaderPorts.QueueRoutes {
  @Override
  public Optional<MoveTarget> find(QueueName name) {
    return Optional.empty();
  }

  @Override
  public CompletableFuture<Void> caughtUp() {
    return CompletableFuture.completedFuture(null);
  }
}
