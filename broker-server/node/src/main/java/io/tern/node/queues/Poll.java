package io.tern.node.queues;

import io.tern.state.Command;
import io.tern.state.Reply;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import io.tern.state.queue.QueueGauge;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** One receive and its caller's future. The lock of {@link LongPolls} guards its fields. */
final class Poll {
  final ReceiveRequest request;
  long deadlineMillis;
  final CompletableFuture<Reply> answer = new CompletableFuture<>();
  boolean parked;
  @Nullable Future<?> end;
  int tries;

  /** What was known of the queue when its newest try began. */
  @Nullable QueueGauge gauge;

  private int most;

  Poll(ReceiveRequest request, long deadlineMillis) {
    this.request = request;
    this.deadlineMillis = deadlineMillis;
  }

  /** Whether it may find messages that an earlier receive hid. */
  boolean isAttempt() {
    return !request.attemptId().isEmpty();
  }

  /**
   * One more try.
   *
   * @param receivers how many want to have what there is: more than a command takes is shared
   */
  void begin(@Nullable QueueGauge known, int receivers) {
    tries++;
    gauge = known;
    long share = known == null ? 0 : known.receivable() / receivers;
    most = (int) Math.min(request.maxMessages(), Math.max(share, Limits.BATCH_ENTRIES));
  }

  Command command() {
    return new Command.ReceiveMessages(
        request.queue(), most, request.visibilityMillis(), request.attemptId());
  }

  void refuse(ErrorCode code, String detail) {
    answer.complete(new Reply.Rejected(code, detail));
  }
}
