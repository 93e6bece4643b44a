package io.tern.node.service;

import io.tern.disk.MessageReader;
import io.tern.node.api.ConnectorAccess;
import io.tern.node.api.QueueDirectory;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.PartitionRouter;
import io.tern.node.raft.NodeMemory;
import io.tern.state.PartitionId;
import io.tern.state.limits.Limits;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What a node offers to each {@link Service}.
 *
 * @param router sends a command or a call to the leader of a partition, on whichever node
 * @param directory finds queues, and has this node's mirror of the catalogue
 * @param barrier completes when the mirror has everything acknowledged before; waits out elections
 * @param partitionBarrier completes when this node's replica has everything committed before
 * @param timer for short tasks that are due later
 * @param scans for reading rows from disk
 * @param replicas the rows of this node's replica of a partition, if it has one; it may be behind
 * @param vertx for requests to external servers
 * @param connectors says what work may be done without a request
 * @param clock tests can advance it in test mode; see {@link WallClock#real}
 */
public record NodeContext(
    TernConfig config,
    PartitionRouter router,
    QueueDirectory directory,
    Supplier<CompletableFuture<Void>> barrier,
    Function<PartitionId, CompletableFuture<Void>> partitionBarrier,
    NodeMetrics metrics,
    NodeMemory memory,
    ScheduledExecutorService timer,
    ScanPool scans,
    Function<PartitionId, Optional<MessageReader>> replicas,
    Vertx vertx,
    ConnectorAccess connectors,
    WallClock clock) {

  /** The catalogue as this node knows it. */
  public CatalogueMirror mirror() {
    return directory.mirror();
  }

  /** Passes the barrier, or fails within the time of a call. */
  public CompletableFuture<Void> upToDate() {
    return barrier.get().orTimeout(Limits.CALL_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Asks each partition's leader once. It never fails: late and failed answers are left out. */
  public <Q, A> CompletableFuture<Map<PartitionId, A>> askLeaders(
      Stream<PartitionId> partitions, LeaderCall<Q, A> call, Q question, long waitMillis) {
    Map<PartitionId, A> answers = new ConcurrentHashMap<>();
    return CompletableFuture.allOf(
            partitions
                .distinct()
                .map(each ->
                    router.ask(each, call, question).thenAccept(got -> answers.put(each, got)))
                .toArray(CompletableFuture<?>[]::new))
        .orTimeout(waitMillis, TimeUnit.MILLISECONDS)
        .handle((_, _) -> Map.copyOf(answers));
  }
}
