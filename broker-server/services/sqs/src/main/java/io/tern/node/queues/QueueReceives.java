package io.tern.node.queues;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.partition.PartitionRouter;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.QueuePart;
import io.tern.state.limits.QueueMoveLimits;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The receives of {@link QueueRouter}. When a queue's parts change, its waiting receivers are
 * answered with what there is, and those that got nothing begin again at the new parts. Cancelling
 * them instead could hide a message, and count a receive that nobody got.
 */
@SuppressWarnings("UndefinedEquals") // That very future is meant.
final class QueueReceives implements SpreadPolls.Leaders {

  private final PartitionRouter router;
  private final CatalogueMirror mirror;
  private final ScheduledExecutorService timer;
  private final SpreadPolls spread;

  /** The queues whose waits are about to be ended. */
  private final Set<QueueId> changed = new HashSet<>();

  /** The receives that are not to begin again. */
  private final Set<Object> ending = ConcurrentHashMap.newKeySet();

  // The rounds of endWaits. A round also ends waits that have just begun at the new parts.
  private final AtomicLong roundsBegun = new AtomicLong();
  private final AtomicLong roundsFinished = new AtomicLong();

  QueueReceives(PartitionRouter router, CatalogueMirror mirror, ScheduledExecutorService timer) {
    this.router = router;
    this.mirror = mirror;
    this.timer = timer;
    this.spread = new SpreadPolls(this, timer, router.clock());
    mirror.movedQueues().listen(this::endWaitsSoon);
  }

  SpreadPolls spread() {
    return spread;
  }

  CompletableFuture<ReceivedMessages> receive(QueueDefinition queue, ReceiveRequest request) {
    QueueDefinition newest = mirror.newest(queue);
    // Only FIFO queues have attempt IDs, and their parts never change.
    if (request.waitMillis() == 0 || !request.attemptId().isEmpty()) {
      return atParts(newest, request);
    }
    CompletableFuture<ReceivedMessages> answer = new CompletableFuture<>();
    wait(newest, request, nowMillis() + request.waitMillis(), answer);
    return answer;
  }

  private CompletableFuture<ReceivedMessages> atParts(
      QueueDefinition queue, ReceiveRequest request) {
    List<QueuePart> parts = queue.activeParts();
    return parts.size() == 1
        ? receive(parts.getFirst().partition(), request.of(parts.getFirst().queue()))
        : spread.receive(queue, request);
  }

  private void wait(
      QueueDefinition queue,
      ReceiveRequest request,
      long untilMillis,
      CompletableFuture<ReceivedMessages> answer) {
    long roundsBefore = roundsFinished.get();
    long changes = mirror.queueChanges();
    boolean isOutdated = isOutdated(queue);
    CompletableFuture<ReceivedMessages> attempt = atParts(queue, request);
    if (isOutdated || (changes != mirror.queueChanges() && isOutdated(queue))) {
      // The waits may have been ended just before this one began.
      endWaitsSoon(queue.queue());
    }
    var _ = answer.whenComplete((_, _) -> attempt.cancel(false));
    var _ =
        attempt.whenComplete((found, failure) -> {
          if (failure != null) {
            answer.completeExceptionally(failure);
          } else if (!(found instanceof ReceivedMessages.Messages taken)) {
            answer.complete(found);
          } else if (!taken.messages().isEmpty()) {
            if (!answer.complete(taken)) {
              giveBack(mirror.newest(queue).part(taken.part().partIndex()).partition(), taken);
            }
          } else if (untilMillis > nowMillis()
              && !answer.isDone()
              && !ending.contains(answer)
              && (roundsBegun.get() > roundsBefore || isOutdated(queue))) {
            // Not on this thread, which may be in the round that would end the next wait too.
            timer.execute(() -> waitAgain(queue, request, untilMillis, answer));
          } else {
            answer.complete(found);
          }
        });
  }

  private void waitAgain(
      QueueDefinition queue,
      ReceiveRequest request,
      long untilMillis,
      CompletableFuture<ReceivedMessages> answer) {
    if (!answer.isDone()) {
      long leftMillis = ending.contains(answer) ? 0 : Math.max(0, untilMillis - nowMillis());
      wait(mirror.newest(queue), request.waiting(leftMillis), untilMillis, answer);
    }
  }

  /** The queue's other waits on this node are ended too, and begin again. */
  void endWait(QueueDefinition queue, CompletableFuture<ReceivedMessages> answer) {
    if (!answer.isDone() && ending.add(answer)) {
      var _ = answer.whenComplete((_, _) -> ending.remove(answer));
      endWaitsSoon(queue.queue());
      var _ =
          timer.schedule(
              () -> answer.cancel(false), QueueMoveLimits.END_WAIT_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(router.clock().monotonicNanos());
  }

  private synchronized void endWaitsSoon(QueueId queue) {
    if (changed.add(queue) && changed.size() == 1) {
      timer.execute(this::endWaits);
    }
  }

  private void endWaits() {
    Set<QueueId> queues;
    synchronized (this) {
      queues = Set.copyOf(changed);
      changed.clear();
    }
    roundsBegun.incrementAndGet();
    router.endWaits(question ->
        question instanceof ReceiveRequest request && queues.contains(request.queue().whole()));
    spread.answer(queue -> queues.contains(queue.queue()));
    roundsFinished.incrementAndGet();
  }

  @Override
  public boolean isOutdated(QueueDefinition queue) {
    return !mirror.newest(queue).hasPartsOf(queue);
  }

  @Override
  public CompletableFuture<ReceivedMessages> receive(
      PartitionId partition, ReceiveRequest request) {
    return router.poll(
        partition,
        QueueCalls.RECEIVE,
        request,
        unclaimed -> {
          // A client with an attempt id will ask for the same messages again.
          if (unclaimed instanceof ReceivedMessages.Messages taken
              && !taken.messages().isEmpty()
              && request.attemptId().isEmpty()) {
            giveBack(partition, taken);
          }
        });
  }

  @Override
  public CompletableFuture<Boolean> look(PartitionId partition, QueueId queue, long waitMillis) {
    return router.ask(partition, QueueCalls.LOOK, ReceiveRequest.look(queue, waitMillis));
  }

  @Override
  public void giveBack(PartitionId partition, ReceivedMessages.Messages messages) {
    var _ = router.execute(partition, List.copyOf(messages.givenBack()));
  }
}
