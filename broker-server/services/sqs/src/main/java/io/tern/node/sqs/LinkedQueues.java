package io.tern.node.sqs;

import io.tern.node.api.QueueDirectory;
import io.tern.node.metrics.ResourceSamples;
import io.tern.node.queues.HeldMessage;
import io.tern.node.queues.QueueRouter;
import io.tern.node.queues.ReceivedMessages;
import io.tern.node.tracing.RequestTrace;
import io.tern.proto.sqs.Message;
import io.tern.proto.sqs.SendMessageBatchRequestEntry;
import io.tern.protocols.MessageDigests;
import io.tern.protocols.TernException;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.QueueName;
import io.tern.state.Reply;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** What links do with the queues of this cluster. Nothing here checks permissions. */
public final class LinkedQueues {
  /**
   * The message attribute that lists the links a message has crossed. A receiver gets it only by
   * asking for this name, so applications neither see it nor copy it to other messages.
   */
  public static final String MARKS = "Tern.Links";

  /** The message attributes that a link asks for. */
  public static final List<String> ATTRIBUTE_NAMES = List.of("All", MARKS);

  /**
   * A message from a remote queue.
   *
   * @param sentMillis when it was sent there; 0 if unknown
   */
  public record Pulled(
      SendMessageBatchRequestEntry entry, UUID id, String senderId, long sentMillis) {}

  private final QueueRouter queues;
  private final NewMessages outgoing;
  private final MessageContents contents;
  private final Settling settling;
  private final ReceiptHandles receipts;
  private final AttributeSelection everything;

  public LinkedQueues(
      QueueRouter queues, QueueDirectory directory, ResourceSamples samples, Bytes clusterKey) {
    MessageDigests digests = new MessageDigests();
    this.receipts = new ReceiptHandles(clusterKey);
    this.queues = queues;
    this.outgoing = new NewMessages(digests, directory.keyring(), samples);
    this.contents = new MessageContents(digests, receipts, directory.keyring());
    this.settling = new Settling(receipts);
    this.everything = AttributeSelection.of(Set.of("All"), ATTRIBUTE_NAMES, directory.region());
  }

  /** The command that creates a queue with attributes as CreateQueue takes them. */
  public static Command.CreateQueue creation(QueueName name, Map<String, String> attributes) {
    return new Command.CreateQueue(
        name, QueueAttributeViews.normalised(name.name(), attributes), new TreeMap<>(), 0);
  }

  /** Begins a long poll; cancelling it gives back what it has taken. */
  public CompletableFuture<ReceivedMessages> poll(
      QueueDefinition queue, int most, int hideSeconds, int waitSeconds) {
    return queues.receive(
        queue, HeldMessage.request(queue, most, 1_000L * hideSeconds, 1_000L * waitSeconds));
  }

  /**
   * What a poll has found.
   *
   * @throws TernException if it was refused
   */
  public List<HeldMessage> held(QueueDefinition queue, ReceivedMessages found) {
    queues.recorder().received(queue, found, () -> "a link");
    return HeldMessage.of(queues, queue, found);
  }

  /** The receipt handle that {@link #read} gives the message. */
  public String receipt(HeldMessage held) {
    return receipts.seal(held.part(), held.delivery().number(), held.delivery().receiveCount());
  }

  /** The message with all attributes; empty if it has left the queue. It blocks. */
  public Optional<Message> read(QueueDefinition queue, HeldMessage held) {
    return held.read()
        .map(whole -> contents.received(queue, held.part(), whole, everything, RequestTrace.NONE));
  }

  /**
   * The command that stores a pulled message under its own id.
   *
   * @throws TernException if the queue does not take such a message
   */
  public Command.SendMessage sending(QueueDefinition queue, Pulled pulled) {
    return outgoing.pulled(queue, queues.partInTurn(queue), pulled);
  }

  /** The command that deletes a received message. */
  public Command.QueueCommand deleting(QueueDefinition queue, Message message) {
    return settling.delete(queue.queue(), message.getReceiptHandle());
  }

  /** The command that hides a received message for so long from now. */
  public Command.QueueCommand hiding(QueueDefinition queue, Message message, int seconds) {
    return settling.changeVisibility(queue.queue(), message.getReceiptHandle(), seconds);
  }

  /** Runs commands; there is a reply for each. */
  public CompletableFuture<List<Reply>> execute(
      QueueDefinition queue, List<? extends Command.QueueCommand> commands) {
    return queues.execute(queue, commands);
  }

  /** The messages that are visible, in flight or delayed. */
  public CompletableFuture<Long> count(QueueDefinition queue) {
    return queues
        .inspect(queue)
        .thenApply(
            found -> found.orElseThrow(() -> new TernException(ErrorCode.QUEUE_DOES_NOT_EXIST)))
        .thenApply(counts -> counts.visible() + counts.inFlight() + counts.delayed());
  }
}
