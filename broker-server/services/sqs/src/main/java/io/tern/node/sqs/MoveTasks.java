package io.tern.node.sqs;

import static io.tern.node.api.Replies.unexpected;

import io.tern.node.queues.QueueCounts;
import io.tern.node.queues.QueueRouter;
import io.tern.protocols.TernException;
import io.tern.state.Command.CancelMoveTask;
import io.tern.state.Command.StartMoveTask;
import io.tern.state.MoveTarget;
import io.tern.state.QueueId;
import io.tern.state.Reply;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.ErrorCode;
import io.tern.state.queue.MoveFilter;
import io.tern.state.queue.MoveTask;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A move task of a queue that is spread is a task of the same id in each part; {@link MoveTaskApi}
 * sees one.
 */
final class MoveTasks {
  private final QueueRouter queues;

  MoveTasks(QueueRouter queues) {
    this.queues = queues;
  }

  /** What the queue's partitions know of its tasks; empty when the queue is gone. */
  CompletableFuture<Optional<QueueCounts>> inspect(QueueDefinition queue) {
    return ofParts(queue).thenApply(parts -> parts.values().stream().reduce(QueueCounts::plus));
  }

  /**
   * Idle parts count too, because they remember tasks. A part that is not installed is left out.
   */
  private CompletableFuture<Map<QueueId, QueueCounts>> ofParts(QueueDefinition queue) {
    Map<QueueId, QueueCounts> found = new ConcurrentSkipListMap<>();
    return CompletableFuture.allOf(
            queue.allParts().stream()
                .map(part ->
                    queues
                        .inspect(part)
                        .thenAccept(counts -> counts.ifPresent(it -> found.put(part.queue(), it))))
                .toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> found);
  }

  /**
   * Begins the task in every part that has messages, or in none if one says no.
   *
   * @param perSecond for all parts together, 0 when the server decides
   */
  CompletableFuture<Reply> start(
      QueueDefinition queue,
      String taskId,
      @Nullable MoveTarget target,
      int perSecond,
      @Nullable MoveFilter filter) {
    if (queue.partitions().size() == 1) {
      return queues.send(
          queue, new StartMoveTask(queue.queue(), taskId, target, perSecond, filter));
    }
    requireRate(perSecond, queue.declaredParts());
    return ofParts(queue)
        .thenCompose(parts -> {
          if (parts.values().stream()
              .flatMap(known -> known.tasks().stream())
              .anyMatch(MoveTask::isRunning)) {
            return CompletableFuture.completedFuture(
                new Reply.Rejected(ErrorCode.INVALID_PARAMETER_VALUE, MoveTask.ALREADY_RUNNING));
          }
          parts.values().removeIf(part -> part.visible() + part.inFlight() + part.delayed() == 0);
          if (parts.isEmpty()) {
            parts.put(queue.queue(), new QueueCounts(0, 0, 0, List.of()));
          }
          return startIn(queue, parts, taskId, target, perSecond, filter);
        });
  }

  private static void requireRate(int perSecond, int parts) {
    if (perSecond > 0 && perSecond < parts) {
      throw new TernException(
          ErrorCode.INVALID_PARAMETER_VALUE,
          "MaxNumberOfMessagesPerSecond must be at least "
              + parts
              + ", the number of partitions that the source queue is spread over or has messages in.");
    }
  }

  private CompletableFuture<Reply> startIn(
      QueueDefinition queue,
      Map<QueueId, QueueCounts> filled,
      String taskId,
      @Nullable MoveTarget target,
      int perSecond,
      @Nullable MoveFilter filter) {
    requireRate(perSecond, filled.size());
    List<QueueId> parts = List.copyOf(filled.keySet());
    int[] rates =
        shares(perSecond, filled.values().stream().mapToLong(QueueCounts::visible).toArray());
    List<StartMoveTask> starts =
        IntStream.range(0, parts.size())
            .mapToObj(
                index -> new StartMoveTask(parts.get(index), taskId, target, rates[index], filter))
            .toList();
    return queues
        .execute(queue, starts)
        .thenCompose(replies -> {
          Optional<Reply> refusal =
              replies.stream()
                  .filter(reply -> !(reply instanceof Reply.MoveTaskStands))
                  .findFirst();
          return refusal.isEmpty()
              ? CompletableFuture.completedFuture(together(replies))
              : queues.execute(queue, cancels(queue, taskId)).thenApply(_ -> refusal.get());
        });
  }

  /**
   * Divides a rate among parts by their messages, so that they finish together. Each gets at least
   * one, because 0 means no limit.
   */
  static int[] shares(int perSecond, long... messages) {
    int[] shares = new int[messages.length];
    long messagesLeft = LongStream.of(messages).sum() + messages.length;
    int spare = perSecond - messages.length;
    for (int part = 0; part < messages.length && perSecond > 0; part++) {
      int more = (int) (spare * (messages[part] + 1) / messagesLeft);
      shares[part] = 1 + more;
      spare -= more;
      messagesLeft -= messages[part] + 1;
    }
    return shares;
  }

  /** Ends the task wherever it runs; a refusal only when it runs nowhere. */
  CompletableFuture<Reply> cancel(QueueDefinition queue, String taskId) {
    if (queue.partitions().size() == 1) {
      return queues.send(queue, new CancelMoveTask(queue.queue(), taskId));
    }
    return queues
        .execute(queue, cancels(queue, taskId))
        .thenCompose(replies ->
            replies.stream().anyMatch(reply -> reply instanceof Reply.MoveTaskStands)
                ? inspect(queue).thenApply(counts -> standing(counts, taskId))
                : CompletableFuture.completedFuture(refusal(replies)));
  }

  /** A part that has had the task knows better than one that has not. */
  private static Reply refusal(List<Reply> replies) {
    return replies.stream()
        .filter(reply ->
            reply instanceof Reply.Rejected no && no.code() != ErrorCode.RESOURCE_NOT_FOUND)
        .findFirst()
        .orElse(replies.getFirst());
  }

  private static Reply standing(Optional<QueueCounts> counts, String taskId) {
    return counts.stream()
        .flatMap(known -> known.tasks().stream())
        .filter(task -> task.taskId().equals(taskId))
        .findFirst()
        .<Reply>map(task -> new Reply.MoveTaskStands(task, List.of()))
        .orElseThrow(() -> new TernException(ErrorCode.RESOURCE_NOT_FOUND, "Task does not exist."));
  }

  private static Reply together(List<Reply> replies) {
    return replies.stream()
        .map(reply -> {
          if (reply instanceof Reply.MoveTaskStands stands) {
            return stands.task();
          }
          throw unexpected(reply);
        })
        .reduce(MoveTask::plus)
        .<Reply>map(task -> new Reply.MoveTaskStands(task, List.of()))
        .orElseThrow();
  }

  private static List<CancelMoveTask> cancels(QueueDefinition queue, String taskId) {
    return queue.allParts().stream().map(part -> new CancelMoveTask(part.queue(), taskId)).toList();
  }
}
