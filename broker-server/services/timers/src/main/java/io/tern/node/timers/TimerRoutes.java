package io.tern.node.timers;

import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.PartitionRouter;
import io.tern.node.raft.SharedBarrier;
import io.tern.proto.console.ResourceRoute;
import io.tern.proto.timers.RoutesAnswer;
import io.tern.proto.timers.RoutesQuestion;
import io.tern.state.PartitionId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * This node's copy of the leaders' {@link RouteCounts}. It is fetched while somebody looks, and for
 * the alerts about queues.
 */
public final class TimerRoutes {
  /** The source of each route. */
  public static final String SOURCE = "Schedules";

  static final LeaderCall<RoutesQuestion, RoutesAnswer> CALL =
      LeaderCall.of(
          "timers.routes",
          Codec.of(RoutesQuestion.parser()),
          Codec.of(RoutesAnswer.parser()),
          (term, question, _) -> term.leaderTask(TimerTask.class).routes.answer(question));

  private final PartitionRouter router;
  private final Map<PartitionId, Part> parts = new ConcurrentHashMap<>();
  private final AtomicLong changes = new AtomicLong();

  /** The last complete answer of one partition. */
  private final class Part {
    private final SharedBarrier fetch;
    private volatile Map<Long, List<ResourceRoute>> byOwner = Map.of();
    private volatile Set<String> deadLetterQueues = Set.of();

    /** 0 if the last question got no complete answer. */
    private volatile long version;

    Part(PartitionId partition) {
      fetch =
          new SharedBarrier(() ->
              router
                  .ask(partition, CALL, RoutesQuestion.newBuilder().setVersion(version).build())
                  .exceptionally(_ -> RoutesAnswer.getDefaultInstance())
                  .thenAccept(this::take));
    }

    private void take(RoutesAnswer answer) {
      if (answer.getVersion() != 0 && answer.getVersion() != version) {
        byOwner =
            answer.getEntriesList().stream()
                .collect(
                    Collectors.groupingBy(
                        RoutesAnswer.Entry::getOwner,
                        Collectors.mapping(RoutesAnswer.Entry::getRoute, Collectors.toList())));
        Set<String> queues =
            answer.getEntriesList().stream()
                .map(each -> each.getOwner() + each.getRoute().getDeadLetterQueue())
                .collect(Collectors.toSet());
        changes.addAndGet(queues.equals(deadLetterQueues) ? 0 : 1);
        deadLetterQueues = queues;
      }
      version = answer.getVersion();
    }

    private Stream<ResourceRoute> of(long owner) {
      return byOwner.getOrDefault(owner, List.of()).stream();
    }
  }

  TimerRoutes(PartitionRouter router) {
    this.router = router;
  }

  /** Completes when the leaders have answered or failed to. */
  public CompletableFuture<Void> refresh(Stream<PartitionId> partitions) {
    return CompletableFuture.allOf(
        partitions
            .map(each -> parts.computeIfAbsent(each, Part::new).fetch.pass())
            .toArray(CompletableFuture<?>[]::new));
  }

  /** Those with the most schedules come first. */
  public List<ResourceRoute> of(long owner) {
    return parts.values().stream()
        .flatMap(part -> part.of(owner))
        .filter(route -> !route.getTarget().isEmpty())
        .collect(
            Collectors.toMap(
                route -> route.toBuilder().clearSchedules().build(),
                ResourceRoute::getSchedules,
                Long::sum))
        .entrySet()
        .stream()
        .map(each -> each.getKey().toBuilder().setSchedules(each.getValue()).build())
        .sorted(
            Comparator.comparingLong(ResourceRoute::getSchedules)
                .reversed()
                .thenComparing(ResourceRoute::getTarget))
        .toList();
  }

  /** Whether those partitions have answered, and have reached no limit. */
  public boolean isComplete(long owner, Stream<PartitionId> partitions) {
    return partitions
        .map(each -> parts.computeIfAbsent(each, Part::new))
        .allMatch(part ->
            part.version != 0 && part.of(owner).noneMatch(route -> route.getTarget().isEmpty()));
  }

  /** Another number after the set of dead-letter queues has changed. */
  public long changes() {
    return changes.get();
  }
}
