package io.tern.node.queues;

import io.tern.disk.PeekedRows;
import io.tern.node.partition.PartitionRouter;
import io.tern.proto.peer.MessageEvent;
import io.tern.proto.trace.TraceState;
import io.tern.protocols.TernException;
import io.tern.state.Delivery;
import io.tern.state.QueueId;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.QueuePart;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A message that a mapping, a link or a large receive has taken. Its size is known, but its content
 * stays in the queue until memory is reserved for it, and can be read again without another
 * receive. One thread uses it at a time.
 */
public final class HeldMessage {
  /** The contents that come with a receive, so that small messages need no second read. */
  private static final int EAGER_BYTES = 32 << 10;

  private final PartitionRouter router;
  private final QueuePart part;
  private ReceivedMessages.Message message;

  private HeldMessage(PartitionRouter router, QueuePart part, ReceivedMessages.Message message) {
    this.router = router;
    this.part = part;
    this.message = message;
  }

  /** A receive that leaves large contents in the queue. */
  public static ReceiveRequest request(
      QueueDefinition queue, int most, long hiddenMillis, long waitMillis) {
    return new ReceiveRequest(queue.queue(), most, hiddenMillis, waitMillis, "", EAGER_BYTES);
  }

  /**
   * The messages of such a receive.
   *
   * @throws TernException if it was refused
   */
  public static List<HeldMessage> of(
      QueueRouter queues, QueueDefinition queue, ReceivedMessages received) {
    return switch (received) {
      case ReceivedMessages.Messages found ->
          found.messages().stream()
              .map(each -> new HeldMessage(queues.partitions(), queues.part(queue, found), each))
              .toList();
      case ReceivedMessages.Refused refused ->
          throw new TernException(refused.code(), refused.detail());
    };
  }

  public QueueId part() {
    return part.queue();
  }

  public Delivery delivery() {
    return message.delivery();
  }

  /** Empty if it has none. */
  public String group() {
    return message.stored().group();
  }

  /** An event about this message, for the {@link Recorder}. */
  public MessageEvent.Builder event(TraceState state) {
    return MessageEvent.newBuilder()
        .setState(state)
        .setQueue(part().number())
        .setNumber(delivery().number());
  }

  public int contentBytes() {
    return message.contentBytes();
  }

  /** Drops the content that came with the receive. */
  public void unload() {
    message = message.withoutContent();
  }

  /** The whole message, of which this keeps no copy; empty if it has left the queue. It blocks. */
  public Optional<ReceivedMessages.Message> read() {
    return readLater().join();
  }

  /** The same without blocking. */
  public CompletableFuture<Optional<ReceivedMessages.Message>> readLater() {
    ReceivedMessages.Message received = message;
    if (received.omittedBytes() == 0) {
      unload();
      return CompletableFuture.completedFuture(Optional.of(received));
    }
    long number = delivery().number();
    return router
        .ask(
            part.partition(), QueueCalls.PEEK, new PeekedRows.Look(part(), false, number - 1, 1, 1))
        .thenApply(peeked ->
            peeked.messages().stream()
                .map(found -> found.received().stored())
                .filter(stored -> stored.number() == number)
                .findFirst()
                .map(stored -> new ReceivedMessages.Message(received.delivery(), stored)));
  }
}
