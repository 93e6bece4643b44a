package io.tern.node.service;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.partition.CommandSender;
import io.tern.state.Command;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.Rejections;
import io.tern.state.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Sends commands that need a feature level. A new cluster reaches it in a moment, and its data
 * partitions after the catalogue, so this waits for that.
 */
public record LevelSender(FeatureLevel level, CatalogueMirror mirror, CommandSender router) {
  private static final long WAIT_MILLIS = 5_000;
  private static final long PAUSE_MILLIS = 50;

  public CompletableFuture<Reply> send(PartitionId partition, Command command) {
    return send(partition, command, WAIT_MILLIS);
  }

  private CompletableFuture<Reply> send(PartitionId partition, Command command, long waitMillis) {
    // An older leader could not even decode the command.
    CompletableFuture<Reply> reply =
        level.in(mirror.cluster().logic())
            ? router.send(partition, command)
            : CompletableFuture.completedFuture(Rejections.belowLevel(level));
    return reply.thenCompose(answer ->
        waitMillis > 0
                && answer instanceof Reply.Rejected
                && answer.equals(Rejections.belowLevel(level))
            ? new CompletableFuture<Reply>()
                .completeOnTimeout(answer, PAUSE_MILLIS, TimeUnit.MILLISECONDS)
                .thenCompose(_ -> send(partition, command, waitMillis - PAUSE_MILLIS))
            : reply);
  }
}
