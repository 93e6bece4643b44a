package io.tern.node.partition;

import io.tern.disk.MessageReader;
import io.tern.disk.StoredMessage;
import io.tern.node.queues.QueueTraffic;
import io.tern.node.raft.NodeMemory;
import io.tern.node.topics.TopicPorts;
import io.tern.state.MoveTarget;
import io.tern.state.PartitionId;
import io.tern.state.QueueName;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/**
 * What a {@link LeaderTerm} needs of the rest of the node; wired by the node for each partition.
 *
 * @param messages reads rows of messages, asked anew for each read; blocks, so it is used on the
 *     pool for disk reads
 * @param diskReads the pool for calls that read rows
 * @param sender the way to this and the other partitions
 * @param memory how much room there is for what a command would add
 */
public record LeaderPorts(
    Supplier<MessageReader> messages,
    ParkedRows parked,
    Executor diskReads,
    CommandSender sender,
    QueueRoutes routes,
    ScheduledExecutorService timer,
    TopicPorts topics,
    QueueTraffic traffic,
    NodeMemory memory) {

  /** Reads the message of an outbox entry; blocks, so it runs on the pool for disk reads. */
  @FunctionalInterface
  public interface ParkedRows {
    Optional<StoredMessage> read(PartitionId destination, long number);
  }

  /** Where queues are, as this node's copy of the catalogue says. */
  public interface QueueRoutes {
    Optional<MoveTarget> find(QueueName name);

    /** Where the parts are of a FIFO queue that is spread, in order; of others what is found. */
    default List<MoveTarget> findParts(QueueName name) {
      return find(name).stream().toList();
    }

    /** Ends when the copy has everything that the catalogue took before the call. */
    CompletableFuture<Void> caughtUp();
  }
}
