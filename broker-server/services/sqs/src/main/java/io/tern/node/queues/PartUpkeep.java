package io.tern.node.queues;

import io.tern.node.config.PeriodicTask;
import io.tern.node.raft.RoundWorker;
import io.tern.node.service.NodeContext;
import io.tern.state.Command;
import io.tern.state.FeatureLevel;
import io.tern.state.LayoutCommand.ReportPart;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.catalogue.PartState;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.QueuePart;
import io.tern.state.limits.QueueMoveLimits;
import io.tern.state.queue.QueueGauge;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Compares the closed and idle parts that this node leads with what they hold, and reports each
 * difference to the catalogue. A part takes messages in every state, so one that arrives late, from
 * an outbox or through an outdated mirror, is received after the next round.
 */
public final class PartUpkeep {

  private final NodeContext node;

  /** Since when each closed part has been empty. */
  private Map<QueueId, Long> emptySinceMillis = Map.of();

  private CompletableFuture<?> reporting = CompletableFuture.completedFuture(null);

  public PartUpkeep(NodeContext node) {
    this.node = node;
  }

  /** The rounds end with the node's timer. */
  public void start() {
    Executor worker = RoundWorker.named("moved-queues");
    PeriodicTask.start(
        node.timer(),
        "looking at the parts of moved queues",
        QueueMoveLimits.PART_ROUND_MILLIS,
        () -> {
          if (!node.mirror().movedQueues().all().isEmpty()
              && FeatureLevel.MOVING_QUEUES.in(node.mirror().cluster().logic())) {
            worker.execute(this::round);
          }
        });
  }

  private void round() {
    long now = TimeUnit.NANOSECONDS.toMillis(node.clock().monotonicNanos());
    Map<QueueId, Long> empty = new HashMap<>();
    Map<PartitionId, QueuePart> unknown = new HashMap<>();
    List<Command> filled = new ArrayList<>();
    List<Command> emptied = new ArrayList<>();
    for (QueueDefinition queue : node.mirror().movedQueues().all()) {
      for (QueuePart part : queue.allParts()) {
        PartState state = queue.state(part);
        QueueLeaderTask leader =
            node.router().term(part.partition()).map(QueueLeaderTask::of).orElse(null);
        if (leader == null || state == PartState.OPEN) {
          continue;
        }
        QueueGauge gauge = leader.gauge(part.queue()).orElse(null);
        if (gauge == null) {
          // A term has no gauges before its first entry, which this causes.
          if (unknown.putIfAbsent(part.partition(), part) == null) {
            var _ = leader.inspect(part.queue());
          }
        } else if (state == PartState.IDLE && !gauge.isEmpty()) {
          filled.add(new ReportPart(part.queue(), /* isEmpty= */ false));
        } else if (state == PartState.CLOSED && gauge.isEmpty()) {
          long since = emptySinceMillis.getOrDefault(part.queue(), now);
          if (now - since >= QueueMoveLimits.EMPTY_MILLIS) {
            emptied.add(new ReportPart(part.queue(), /* isEmpty= */ true));
          } else {
            // After a report the time begins anew, because a move may close the part again.
            empty.put(part.queue(), since);
          }
        }
      }
    }
    emptySinceMillis = empty;
    filled.addAll(emptied);
    if (!filled.isEmpty() && reporting.isDone()) {
      reporting =
          node.router()
              .execute(
                  PartitionId.CATALOGUE,
                  filled.stream().limit(QueueMoveLimits.QUEUE_MOVES).toList());
    }
  }
}
