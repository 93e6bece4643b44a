package io.tern.node.sqs;

import io.tern.node.api.Caller;
import io.tern.node.memory.DeliveryHealth;
import io.tern.node.memory.MemoryShare;
import io.tern.node.memory.Reservation;
import io.tern.node.queues.HeldMessage;
import io.tern.node.queues.QueueRouter;
import io.tern.node.queues.ReceivedMessages;
import io.tern.protocols.TernException;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Bounds the memory for large answers to {@code ReceiveMessage}. A receive brings only the sizes of
 * large contents. They are read when there is room, which is held until the answer has been sent.
 */
final class LargeReceives {
  /** The contents that come with a receive, so that small messages need no second read. */
  static final int EAGER_BYTES = 128 << 10;

  /** A content is also held as a message of the API, and as the encoded answer. */
  private static final long COPIES = 3;

  /** SDKs wait for 30 seconds, of which a long poll may have taken 20. */
  private static final long WAIT_SECONDS = 9;

  /** After that, only the port's budget for unread answers counts a slow client's answer. */
  private static final long HOLD_SECONDS = 5;

  private final QueueRouter queues;
  private final MemoryShare memory;
  private final DeliveryHealth healthy = new DeliveryHealth();

  LargeReceives(QueueRouter queues, MemoryShare memory) {
    this.queues = queues;
    this.memory = memory;
    healthy.succeeded();
  }

  /**
   * Adds the contents that were left out, and ends on the caller's executor. If it fails, the
   * messages become visible again.
   */
  CompletableFuture<ReceivedMessages> whole(
      Caller caller, QueueDefinition queue, ReceivedMessages received) {
    if (!(received instanceof ReceivedMessages.Messages taken) || taken.isWhole()) {
      return CompletableFuture.completedFuture(received);
    }
    List<HeldMessage> held = HeldMessage.of(queues, queue, taken);
    Reservation reservation =
        memory.reservation("receive " + queue.name(), "receives " + caller.account(), healthy);
    CompletableFuture<Boolean> hasRoom =
        reservation
            .request(COPIES * held.stream().mapToLong(HeldMessage::contentBytes).sum())
            .thenApply(_ -> true)
            .completeOnTimeout(false, WAIT_SECONDS, TimeUnit.SECONDS);
    var _ = caller.gone().thenRun(() -> hasRoom.complete(false));
    return hasRoom
        .thenComposeAsync(granted -> read(granted, taken, held), caller.home())
        .whenCompleteAsync(
            (_, failure) -> {
              if (failure == null) {
                var _ =
                    caller
                        .gone()
                        .copy()
                        .completeOnTimeout(null, HOLD_SECONDS, TimeUnit.SECONDS)
                        .thenRun(reservation::close);
              } else {
                reservation.close();
                queues.giveBack(queue, taken);
              }
            },
            caller.home());
  }

  /** A message that has left the queue meanwhile is left out. */
  private static CompletableFuture<ReceivedMessages> read(
      boolean hasRoom, ReceivedMessages.Messages taken, List<HeldMessage> held) {
    if (!hasRoom) {
      throw new TernException(
          ErrorCode.REQUEST_THROTTLED,
          "Too many large messages are on their way to receivers. Please try again.");
    }
    List<CompletableFuture<Optional<ReceivedMessages.Message>>> reads =
        held.stream().map(HeldMessage::readLater).toList();
    return CompletableFuture.allOf(reads.toArray(CompletableFuture<?>[]::new))
        .thenApply(_ ->
            new ReceivedMessages.Messages(
                taken.part(), reads.stream().flatMap(each -> each.join().stream()).toList()));
  }
}
