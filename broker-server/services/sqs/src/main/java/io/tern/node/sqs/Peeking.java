package io.tern.node.sqs;

import io.tern.disk.PeekedRows;
import io.tern.node.api.Caller;
import io.tern.node.api.QueueDirectory;
import io.tern.node.queues.PeekedMessages;
import io.tern.node.queues.QueueRouter;
import io.tern.node.tracing.RequestTrace;
import io.tern.proto.messaging.PeekRequest;
import io.tern.proto.messaging.PeekResult;
import io.tern.proto.messaging.PeekedMessage;
import io.tern.proto.sqs.Message;
import io.tern.protocols.TernException;
import io.tern.state.QueueName;
import io.tern.state.catalogue.PartState;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.QueuePart;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.GrpcLimits;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Shows the messages of a queue to people who look for what is wrong; takes none of them. */
public final class Peeking {
  private static final int DEFAULT_MESSAGES = 10;

  /** The upper bits of a message's number name its part, so that the next page begins there. */
  private static final int PART_SHIFT = 56;

  private static final long NUMBER_MASK = (1L << PART_SHIFT) - 1;

  private final QueueRouter queues;
  private final QueueDirectory directory;
  private final MessageContents contents;
  private final AttributeSelection everything;

  Peeking(QueueRouter queues, QueueDirectory directory, MessageContents contents) {
    this.queues = queues;
    this.directory = directory;
    this.contents = contents;
    this.everything = AttributeSelection.of(Set.of("All"), List.of("All"), directory.region());
  }

  /** Answers one request; fails with QUEUE_DOES_NOT_EXIST where there is no queue. */
  public CompletableFuture<PeekResult> peek(Caller caller, PeekRequest request) {
    QueueName name = directory.named(caller, request.getQueueUrl());
    int most = request.getMaxMessages() == 0 ? DEFAULT_MESSAGES : request.getMaxMessages();
    Ranges.check("MaxMessages", most, 1, GrpcLimits.PEEK_MESSAGES, Ranges.BETWEEN);
    return directory
        .find(caller, name)
        .thenCompose(queue -> {
          if (queue.declaredParts() > 1 && request.getBeyond() > 0) {
            throw new TernException(
                ErrorCode.INVALID_PARAMETER_VALUE,
                "Paging with Beyond is not supported for a queue that is spread over several"
                    + " partitions.");
          }
          PeekedRows.Look look =
              new PeekedRows.Look(
                  queue.queue(),
                  request.getNewestFirst(),
                  request.getBeyond() & NUMBER_MASK,
                  most,
                  GrpcLimits.PEEK_BYTES);
          return queue.declaredParts() > 1
              ? queues
                  .peek(queue.activeParts(), look)
                  .thenApply(peeked -> result(queue, peeked, 0).setLastPage(true).build())
              : page(queue, remainingParts(queue, request), look);
        });
  }

  /** The parts of a queue that has moved follow each other, from the closed to the open ones. */
  private static List<QueuePart> remainingParts(QueueDefinition queue, PeekRequest request) {
    List<QueuePart> parts =
        queue.allParts().stream()
            .sorted(Comparator.comparing(part -> queue.state(part) == PartState.OPEN))
            .toList();
    long begun = request.getBeyond() >>> PART_SHIFT;
    return (request.getNewestFirst() ? parts.reversed() : parts)
        .stream()
            .dropWhile(part -> request.getBeyond() != 0 && part.queue().partIndex() != begun)
            .toList();
  }

  /** The next messages of the first of these parts that has any. */
  private CompletableFuture<PeekResult> page(
      QueueDefinition queue, List<QueuePart> parts, PeekedRows.Look look) {
    if (parts.isEmpty()) {
      return CompletableFuture.completedFuture(PeekResult.getDefaultInstance());
    }
    QueuePart part = parts.getFirst();
    PeekedRows.Look fromStart =
        new PeekedRows.Look(look.queue(), look.newestFirst(), 0, look.messages(), look.bytes());
    Supplier<CompletableFuture<PeekResult>> rest =
        () -> page(queue, parts.subList(1, parts.size()), fromStart);
    if (queue.state(part) == PartState.IDLE) {
      return rest.get();
    }
    return queues
        .peek(List.of(part), look)
        .thenCompose(peeked ->
            peeked.messages().isEmpty() && peeked.complete()
                ? rest.get()
                : CompletableFuture.completedFuture(
                    result(queue, peeked, part.queue().partIndex()).build()));
  }

  private PeekResult.Builder result(QueueDefinition queue, PeekedMessages peeked, long part) {
    PeekResult.Builder result = PeekResult.newBuilder().setIncomplete(!peeked.complete());
    for (PeekedMessages.Message message : peeked.messages()) {
      PeekedMessage shown = shown(queue, message);
      result.addMessages(shown.toBuilder().setNumber(part << PART_SHIFT | shown.getNumber()));
    }
    return result;
  }

  PeekedMessage shown(QueueDefinition queue, PeekedMessages.Message message) {
    Message.Builder shown =
        contents
            .received(queue, queue.queue(), message.received(), everything, RequestTrace.NONE)
            .toBuilder()
            // Whoever only looks may do nothing with the message.
            .clearReceiptHandle();
    if (message.received().delivery().firstReceivedMillis() == 0) {
      shown.removeAttributes("ApproximateFirstReceiveTimestamp");
    }
    return PeekedMessage.newBuilder()
        .setMessage(shown)
        .setNumber(message.received().delivery().number())
        .setState(state(message))
        .setHiddenMillis(message.hiddenMillis())
        .build();
  }

  private static PeekedMessage.State state(PeekedMessages.Message message) {
    if (message.hiddenMillis() == 0) {
      return PeekedMessage.State.VISIBLE;
    }
    return message.delayed() ? PeekedMessage.State.DELAYED : PeekedMessage.State.IN_FLIGHT;
  }
}
