package io.tern.node.queues;

import io.tern.node.config.WallClock;
import io.tern.node.memory.BoundedMaps;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.catalogue.PartState;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.QueuePart;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import io.tern.state.limits.PollLimits;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * This node's receivers of queues that are spread. A message is hidden by a receive only, and a
 * receiver asks one part at a time, so none is hidden that nobody gets. Waiting hides nothing: the
 * node looks at every part for all its receivers together, and each part that has something gets
 * the receiver that has waited longest.
 *
 * <p>Called by {@link QueueRouter} on event loops, by the timer, and on threads that have an
 * answer.
 */
final class SpreadPolls {
  private static final long PAUSE_MILLIS = 50;

  /** The leaders of the parts; {@code PartitionRouter} is the way to them. */
  interface Leaders {

    /** Receives, or finds nothing; never waits for messages when the request does not. */
    CompletableFuture<ReceivedMessages> receive(PartitionId partition, ReceiveRequest request);

    /** Ends with true once there is something to receive, with false at the end of the wait. */
    CompletableFuture<Boolean> look(PartitionId partition, QueueId queue, long waitMillis);

    /** Whether the queue's parts have changed since this definition. */
    boolean isOutdated(QueueDefinition queue);

    /** Makes messages visible again that nobody got. */
    void giveBack(PartitionId partition, ReceivedMessages.Messages messages);
  }

  /** The receivers that wait for one queue, and the parts that are being looked at. */
  private static final class Waiting {
    final LinkedHashSet<SpreadPoll> polls = new LinkedHashSet<>();
    final BitSet looks = new BitSet();

    void add(SpreadPoll poll, boolean first) {
      if (first) {
        polls.addFirst(poll);
      } else {
        polls.addLast(poll);
      }
    }
  }

  /** A queue whose parts change starts with a new {@link PartChoice} and new looks. */
  private record Spread(QueueId queue, List<PartState> states) {
    static Spread of(QueueDefinition queue) {
      return new Spread(queue.queue(), queue.layout().states());
    }
  }

  private final Leaders leaders;
  private final WallClock clock;
  private final ScheduledExecutorService timer;
  private final PartRotation turns = new PartRotation();
  private final Map<Spread, Waiting> waiting = new HashMap<>();
  private final Map<Spread, PartChoice> choices = BoundedMaps.of(PollLimits.SPREAD_QUEUES);
  private int parked;

  SpreadPolls(Leaders leaders, ScheduledExecutorService timer, WallClock clock) {
    this.clock = clock;
    this.leaders = leaders;
    this.timer = timer;
  }

  /** Receives from any of the queue's parts; cancelling the future ends the wait. */
  CompletableFuture<ReceivedMessages> receive(QueueDefinition queue, ReceiveRequest request) {
    SpreadPoll poll = new SpreadPoll(leaders, this::park, choice(queue), clock, queue, request);
    if (request.waitMillis() > 0) {
      poll.endsWith(
          timer.schedule(() -> waitEnded(poll), request.waitMillis(), TimeUnit.MILLISECONDS));
      var _ = poll.answer().whenComplete((_, _) -> leave(poll));
    }
    poll.askNext();
    return poll.answer();
  }

  private synchronized PartChoice choice(QueueDefinition queue) {
    return choices.computeIfAbsent(
        Spread.of(queue),
        _ -> new PartChoice(queue.activeParts().stream().map(queue::state).toList(), turns));
  }

  /** Ends every wait for these queues with what there is: nothing. */
  void answer(Predicate<QueueDefinition> queues) {
    List<SpreadPoll> all = new ArrayList<>();
    synchronized (this) {
      waiting
          .values()
          .forEach(queue -> {
            if (!queue.polls.isEmpty() && queues.test(queue.polls.getFirst().queue())) {
              all.addAll(queue.polls);
              parked -= queue.polls.size();
              queue.polls.clear();
            }
          });
    }
    all.forEach(SpreadPoll::endWithNothing);
  }

  synchronized int parkedPolls() {
    return parked;
  }

  /** The poll found nothing where it asked; one that waited before comes first again. */
  private void park(SpreadPoll poll, boolean again) {
    Spread spread = Spread.of(poll.queue());
    List<QueuePart> unseen = new ArrayList<>();
    boolean isOver;
    boolean isFull;
    synchronized (this) {
      isOver = poll.over || leaders.isOutdated(poll.queue());
      isFull = parked >= Limits.PARKED_POLLS;
      if (!isOver && !isFull) {
        Waiting queue = waiting.computeIfAbsent(spread, _ -> new Waiting());
        queue.add(poll, again);
        parked++;
        for (QueuePart part : poll.queue().activeParts()) {
          if (!queue.looks.get(part.queue().partIndex())) {
            queue.looks.set(part.queue().partIndex());
            unseen.add(part);
          }
        }
      }
    }
    if (isOver) {
      // Its time came to an end, or the queue's parts changed, while it asked.
      poll.endWithNothing();
    } else if (isFull) {
      poll.refuse(ErrorCode.REQUEST_THROTTLED, "Too many requests are waiting on this node.");
    }
    unseen.forEach(part -> look(spread, part));
  }

  /** A poll that is not parked is asking, and what it finds decides the answer. */
  private void waitEnded(SpreadPoll poll) {
    if (leave(poll)) {
      poll.endWithNothing();
    }
  }

  /** The poll does not wait any more, nor again; false when it was not waiting. */
  private synchronized boolean leave(SpreadPoll poll) {
    poll.over = true;
    Waiting queue = waiting.get(Spread.of(poll.queue()));
    boolean found = queue != null && queue.polls.remove(poll);
    parked -= found ? 1 : 0;
    return found;
  }

  /** Looks at the part for as long as somebody waits and there is something at once. */
  private void look(Spread spread, QueuePart part) {
    boolean again = true;
    while (again) {
      CompletableFuture<Boolean> look =
          leaders.look(part.partition(), part.queue(), Limits.WAIT_MILLIS);
      if (!look.isDone()) {
        var _ =
            look.whenComplete((ready, failure) -> {
              if (looked(spread, part, failure == null && ready)) {
                look(spread, part);
              }
            });
        return;
      }
      again = looked(spread, part, !look.isCompletedExceptionally() && look.join());
    }
  }

  /**
   * Sends the receiver that has waited longest to a part that has something. The next look follows
   * it to the same leader, which counts who is on the way: n messages take n receivers.
   */
  private boolean looked(Spread spread, QueuePart part, boolean ready) {
    SpreadPoll next;
    boolean again;
    synchronized (this) {
      Waiting queue = waiting.get(spread);
      if (queue == null) {
        return false;
      }
      next = ready && !queue.polls.isEmpty() ? queue.polls.removeFirst() : null;
      parked -= next == null ? 0 : 1;
      again = !queue.polls.isEmpty();
      queue.looks.set(part.queue().partIndex(), again);
      if (queue.polls.isEmpty() && queue.looks.isEmpty()) {
        waiting.remove(spread);
      }
    }
    if (next != null) {
      next.receive(part);
    } else if (again) {
      // The wait is over, or nobody leads there: not at once, for it may be so again.
      var _ = timer.schedule(() -> look(spread, part), PAUSE_MILLIS, TimeUnit.MILLISECONDS);
      return false;
    }
    return again;
  }
}
