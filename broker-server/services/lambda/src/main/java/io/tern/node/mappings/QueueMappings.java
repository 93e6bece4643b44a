package io.tern.node.mappings;

import io.tern.disk.PeekedRows;
import io.tern.node.outbound.ConnectorHealth;
import io.tern.node.outbound.FunctionClient;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.queues.PeekedMessages;
import io.tern.node.queues.QueueRouter;
import io.tern.node.service.NodeContext;
import io.tern.node.service.RepeatedTask;
import io.tern.node.sqs.Consuming;
import io.tern.proto.console.ReaderStats;
import io.tern.proto.readers.ReaderStatsRequest;
import io.tern.proto.readers.ReaderStatsResult;
import io.tern.state.catalogue.QueueDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The mappings of queues on a node. Each runs at the leader of its queue's first partition. */
final class QueueMappings implements LeaderComponent {
  private static final LeaderCall<ReaderStatsRequest, ReaderStatsResult> STATS =
      LeaderCall.of(
          "lambda.queue-stats",
          Codec.of(ReaderStatsRequest.parser()),
          Codec.of(ReaderStatsResult.parser()),
          (term, request, _) -> {
            Map<Long, ReaderStats> stats = term.leaderTask(QueuePollers.class).stats();
            stats.keySet().retainAll(request.getReadersList());
            return CompletableFuture.completedFuture(
                ReaderStatsResult.newBuilder().putAllReaders(stats).build());
          });

  private final NodeContext node;
  private final QueueRouter queues;
  private final MappingDirectory directory;
  private final CompletableFuture<QueuePoller.Ports> ports = new CompletableFuture<>();

  QueueMappings(NodeContext node, QueueRouter queues, MappingDirectory directory) {
    this.node = node;
    this.queues = queues;
    this.directory = directory;
  }

  /** No poller starts before this. */
  void start(Consuming consuming, FunctionClient client, FunctionCalls functions) {

    ports.complete(
        new QueuePoller.Ports(
            queues,
            consuming,
            client,
            functions,
            node.memory().connectors(),
            new AtomicInteger(),
            node.connectors(),
            node.clock()));
  }

  @Override
  public void join(LeaderTerm term) {
    QueuePollers pollers = new QueuePollers(term.partition(), node.mirror(), directory, ports);
    term.add(pollers);
    if (!term.partition().isCatalogue()) {
      term.add(
          new RepeatedTask(
              node.timer(),
              MappingLimits.FOLLOW_MILLIS,
              () -> {
                pollers.follow();
                return CompletableFuture.completedFuture(null);
              }));
    }
  }

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return List.of(STATS);
  }

  /** Has the pollers on this node follow the mirror now. */
  void follow() {
    node.router().leading().forEach(term -> term.leaderTask(QueuePollers.class).follow());
  }

  /** Asks the queue's leaders, and never fails. */
  CompletableFuture<ReaderStats> stats(Mapping mapping) {
    QueueDefinition queue = mapping.queue().flatMap(node.mirror()::find).orElse(null);
    if (queue == null) {
      return CompletableFuture.completedFuture(withoutQueue(mapping));
    }
    return node.router()
        .ask(
            node.mirror().cluster().runnerOf(queue),
            STATS,
            ReaderStatsRequest.newBuilder().addReaders(mapping.id()).build())
        .thenApply(result ->
            result.getReadersOrDefault(mapping.id(), ReaderStats.getDefaultInstance()).toBuilder())
        .thenCombine(
            queues.inspect(queue),
            (stats, counts) -> stats.setRecordsBehind(counts.map(QueuePoller::waiting).orElse(0L)))
        .thenCompose(stats ->
            stats.getRecordsBehind() == 0
                ? CompletableFuture.completedFuture(stats.build())
                : queues
                    .peek(queue.activeParts(), new PeekedRows.Look(queue.queue(), false, 0, 1, 1))
                    .thenApply(oldest -> stats.setMillisBehind(ageMillis(oldest)).build()))
        .orTimeout(MappingLimits.ASK_MILLIS, TimeUnit.MILLISECONDS)
        .exceptionally(_ -> ReaderStats.newBuilder().setIncomplete(true).build());
  }

  private long ageMillis(PeekedMessages oldest) {
    return oldest.messages().stream()
        .mapToLong(each -> node.clock().wallMillis() - each.received().stored().sentMillis())
        .reduce(0, Math::max);
  }

  /** Those that run on this node; the catalogue's leader adds those whose queue is missing. */
  Map<Long, ReaderStats> localStats() {
    Map<Long, ReaderStats> stats = new HashMap<>();
    for (LeaderTerm term : node.router().leading()) {
      stats.putAll(term.leaderTask(QueuePollers.class).stats());
      if (term.partition().isCatalogue()) {
        directory.all().stream()
            .filter(
                each -> each.queue().filter(name -> node.mirror().find(name).isEmpty()).isPresent())
            .forEach(each -> stats.put(each.id(), withoutQueue(each)));
      }
    }
    return stats;
  }

  private ReaderStats withoutQueue(Mapping mapping) {
    return ConnectorHealth.failing(
        "The source queue " + mapping.sourceArn() + " has been deleted.", node.clock());
  }
}
