package io.tern.node.streams;

import io.tern.node.api.Replies;
import io.tern.node.partition.CommandSender;
import io.tern.node.shards.ShardMachine;
import io.tern.proto.streams.StreamCommand;
import io.tern.proto.streams.StreamReply;
import io.tern.state.Command;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Sends the commands of streams to the catalogue and to data partitions. */
public final class StreamCommands {
  private final CommandSender router;

  public StreamCommands(CommandSender router) {
    this.router = router;
  }

  /** Sends a command to a data partition. The future completes on that executor. */
  CompletableFuture<StreamReply> send(PartitionId partition, StreamCommand command, Executor home) {
    return send(partition, ShardMachine.STORAGE.command(command), home)
        .thenApply(reply -> ShardMachine.STORAGE.reply(reply, Replies::unexpected));
  }

  /** Tells a partition the stream's version. Fails if the stream has been deleted there. */
  CompletableFuture<Void> sync(KinesisStream stream, PartitionId partition, Executor home) {
    return send(partition, syncCommand(stream, partition), home)
        .thenAccept(reply -> {
          if (reply.getStatus() == StreamReply.Status.DELETED) {
            throw stream.name().notFound();
          }
        });
  }

  static StreamCommand syncCommand(KinesisStream stream, PartitionId partition) {
    return StreamCommand.newBuilder().setSync(stream.stateIn(partition)).build();
  }

  /** Sends any command. The future completes on that executor. */
  public CompletableFuture<Reply> send(PartitionId partition, Command command, Executor home) {
    return router.send(partition, command).whenCompleteAsync((_, _) -> {}, home);
  }
}
