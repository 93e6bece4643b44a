package io.tern.node.queues;

import io.tern.node.config.WallClock;
import io.tern.node.queues.ReceivedMessages.Messages;
import io.tern.node.queues.ReceivedMessages.Refused;
import io.tern.node.raft.RaftFailure;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.QueuePart;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import io.tern.state.limits.QueueAttributes;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * One receive of a queue that is spread: asks one part after the other, then waits among {@link
 * SpreadPolls}. Only one part is asked at a time, so its fields need no lock.
 */
final class SpreadPoll {
  /** Where a poll waits that found nothing. */
  @FunctionalInterface
  interface Room {
    void park(SpreadPoll poll, boolean again);
  }

  private final SpreadPolls.Leaders leaders;
  private final Room room;
  private final PartChoice choice;
  private final WallClock clock;
  private final QueueDefinition queue;
  private final List<QueuePart> parts;
  private final ReceiveRequest request;
  private final CompletableFuture<ReceivedMessages> answer = new CompletableFuture<>();
  private final int first;
  private int asked;
  private int full;

  /** Parts that nobody leads, and what the last of them said. */
  private int headless;

  private @Nullable RaftFailure lastHeadless;
  private boolean waited;

  /** It will not wait any more; the lock of {@link SpreadPolls} guards this. */
  boolean over;

  private volatile @Nullable CompletableFuture<?> attempt;

  SpreadPoll(
      SpreadPolls.Leaders leaders,
      Room room,
      PartChoice choice,
      WallClock clock,
      QueueDefinition queue,
      ReceiveRequest request) {
    this.leaders = leaders;
    this.room = room;
    this.choice = choice;
    this.clock = clock;
    this.queue = queue;
    this.parts = queue.activeParts();
    this.request = request;
    // An attempt that is repeated must come to the part that knows it.
    this.first =
        isAttempt()
            ? Math.floorMod(request.attemptId().hashCode(), parts.size())
            : choice.next(clock.wallMillis());
    var _ = answer.whenComplete((_, _) -> cancelAttempt());
  }

  QueueDefinition queue() {
    return queue;
  }

  CompletableFuture<ReceivedMessages> answer() {
    return answer;
  }

  /** The timer that ends the wait is not needed after the answer. */
  void endsWith(Future<?> end) {
    var _ = answer.whenComplete((_, _) -> end.cancel(false));
  }

  void endWithNothing() {
    answer.complete(Messages.none(queue.queue()));
  }

  void refuse(ErrorCode code, String detail) {
    answer.complete(new Refused(code, detail));
  }

  /** One part is enough for a poll that can wait; a short one must find what there is. */
  void askNext() {
    boolean asksAll = request.waitMillis() == 0 || isAttempt();
    RaftFailure failure = lastHeadless;
    if (headless == Math.min(ClusterLimits.HEADLESS_PARTS, parts.size()) && failure != null) {
      answer.completeExceptionally(failure);
    } else if (asked < (asksAll ? parts.size() : Math.min(parts.size(), 1 + headless))) {
      QueuePart part = parts.get((first + asked) % parts.size());
      asked++;
      receive(part);
    } else if (request.waitMillis() > 0) {
      boolean again = waited;
      waited = true;
      room.park(this, again);
    } else if (full == parts.size()) {
      refuse(ErrorCode.OVER_LIMIT, "");
    } else {
      endWithNothing();
    }
  }

  /** Asks this part, which has something or whose turn it is. */
  void receive(QueuePart part) {
    if (answer.isDone()) {
      return;
    }
    choice.asked(parts.indexOf(part), clock.wallMillis());
    CompletableFuture<ReceivedMessages> receive =
        leaders.receive(part.partition(), request.of(part.queue()).waiting(0));
    attempt = receive;
    if (answer.isDone()) {
      cancelAttempt();
    }
    var _ = receive.whenComplete((found, failure) -> received(part, found, failure));
  }

  private void received(
      QueuePart part, @Nullable ReceivedMessages found, @Nullable Throwable failure) {
    learn(parts.indexOf(part), found);
    switch (found) {
      case null -> failed(failure == null ? new IllegalStateException("no answer") : failure);
      case Messages messages when messages.messages().isEmpty() -> askNext();
      case Messages messages -> {
        if (!answer.complete(messages) && !isAttempt()) {
          leaders.giveBack(part.partition(), messages);
        }
      }
      case Refused limited when limited.code() == ErrorCode.OVER_LIMIT -> {
        full++;
        askNext();
      }
      case Refused other -> answer.complete(other);
    }
  }

  private void learn(int part, @Nullable ReceivedMessages found) {
    if (found instanceof Messages batch && batch.messages().size() >= fullBatch()) {
      long sentMillis = Long.MAX_VALUE;
      for (ReceivedMessages.Message message : batch.messages()) {
        sentMillis = Math.min(sentMillis, message.stored().sentMillis());
      }
      if (batch.onlyNoisyWait()) {
        choice.foundNoisyBacklog(part, sentMillis, clock.wallMillis());
      } else {
        choice.foundBacklog(part, sentMillis);
      }
    } else {
      choice.foundNoBacklog(part, clock.wallMillis());
    }
  }

  /**
   * A part that delivers fewer messages than this has no more. A FIFO queue may have more behind
   * any message, and a wide receive shares what there is with others.
   */
  private int fullBatch() {
    return queue.attributes().containsKey(QueueAttributes.FIFO_QUEUE)
        ? 1
        : Math.min(request.maxMessages(), Limits.BATCH_ENTRIES);
  }

  /** A part that nobody leads has hidden nothing, and the others may have messages. */
  private void failed(Throwable failure) {
    Throwable cause = RaftFailure.causeOf(failure);
    if (cause instanceof RaftFailure told
        && told.kind() == RaftFailure.Kind.NOT_LEADER
        && !isAttempt()) {
      headless++;
      lastHeadless = told;
      askNext();
    } else {
      answer.completeExceptionally(cause);
    }
  }

  private boolean isAttempt() {
    return !request.attemptId().isEmpty();
  }

  private void cancelAttempt() {
    CompletableFuture<?> last = attempt;
    if (answer.isCancelled() && last != null) {
      last.cancel(false);
    }
  }
}
