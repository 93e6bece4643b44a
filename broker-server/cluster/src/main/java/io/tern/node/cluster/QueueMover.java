package io.tern.node.cluster;

import io.tern.node.partition.CommandSender;
import io.tern.state.LayoutCommand.MoveQueue;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.QueueMoveLimits;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Takes a queue through the steps of a move, for the controller and for operators. */
public record QueueMover(CommandSender sender) {

  /**
   * The reply is Done once senders use the new partitions, or else says why they do not. After a
   * failure the queue works where it is, and the move can be asked for again.
   */
  public CompletableFuture<Reply> move(MoveQueue command) {
    return step(command, QueueMoveLimits.STEP_TRIES);
  }

  private CompletableFuture<Reply> step(MoveQueue command, int triesLeft) {
    return sender
        .send(PartitionId.CATALOGUE, command)
        .thenCompose(reply -> {
          if (!(reply instanceof Reply.DefinitionTaken)) {
            return CompletableFuture.completedFuture(reply);
          }
          if (triesLeft == 1) {
            return CompletableFuture.completedFuture(
                new Reply.Rejected(
                    ErrorCode.SERVICE_UNAVAILABLE,
                    "The queue has not moved, because a new partition has not taken it yet."
                        + " Please try again."));
          }
          Executor later =
              CompletableFuture.delayedExecutor(QueueMoveLimits.STEP_MILLIS, TimeUnit.MILLISECONDS);
          return CompletableFuture.runAsync(() -> {}, later)
              .thenCompose(_ -> step(command, triesLeft - 1));
        });
  }
}
