package io.tern.node.sqs;

import io.tern.node.api.Caller;
import io.tern.node.api.QueueDirectory;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.queues.QueueRouter;
import io.tern.node.queues.ReceiveRequest;
import io.tern.node.queues.ReceivedMessages;
import io.tern.node.tracing.RequestTrace;
import io.tern.proto.messaging.MessagingGrpc;
import io.tern.proto.messaging.OpenConsume;
import io.tern.proto.sqs.Message;
import io.tern.protocols.Needs;
import io.tern.protocols.TernException;
import io.tern.state.Command.QueueCommand;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.Reply;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.RedrivePolicy;
import io.tern.state.limits.ErrorCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * What streams of consumers need of the operations: receives that can be cancelled, and the ends of
 * deliveries in batches of any size, by number instead of by receipt handle.
 */
public final class Consuming {
  private static final int VISIBILITY_SECONDS = 43_200;

  /** What one stream asks for. */
  public static final class Options {
    private final QueueName queue;
    private final @Nullable Integer visibilitySeconds;
    private final int extendSeconds;
    private final AttributeSelection selection;

    private Options(
        QueueName queue,
        @Nullable Integer visibilitySeconds,
        int extendSeconds,
        AttributeSelection selection) {
      this.queue = queue;
      this.visibilitySeconds = visibilitySeconds;
      this.extendSeconds = extendSeconds;
      this.selection = selection;
    }

    /** How long a delivery stays hidden at first: as the consumer or the queue says. */
    public long visibilityMillis(QueueDefinition definition) {
      return 1_000L
          * (visibilitySeconds == null
              ? QueueAttributeViews.visibilitySeconds(definition)
              : visibilitySeconds);
    }

    /** How long after the delivery it is hidden again and again; 0 for never. */
    public long extendMillis() {
      return 1_000L * extendSeconds;
    }
  }

  /**
   * One message for the consumer.
   *
   * @param part the part of the queue that it is in
   * @param number in that part
   * @param receiveCount says which of its receives this is
   */
  public record Received(QueueId part, long number, int receiveCount, Message message) {}

  private final QueueRouter queues;
  private final QueueDirectory directory;
  private static final Needs NEEDS = Needs.of(MessagingGrpc.getConsumeMethod());

  private final MessageContents contents;
  private final RequestAuthorizer authorizer;

  Consuming(
      QueueRouter queues,
      QueueDirectory directory,
      MessageContents contents,
      RequestAuthorizer authorizer) {
    this.authorizer = authorizer;
    this.queues = queues;
    this.directory = directory;
    this.contents = contents;
  }

  /**
   * Checks what a consumer asks for.
   *
   * @throws TernException if it cannot be
   */
  public Options check(Caller caller, OpenConsume open) {
    QueueName queue = directory.named(caller, open.getQueueUrl());
    if (open.hasVisibilityTimeout()) {
      checkSeconds("VisibilityTimeout", open.getVisibilityTimeout());
    }
    checkSeconds("ExtendSeconds", open.getExtendSeconds());
    return new Options(
        queue,
        open.hasVisibilityTimeout() ? (Integer) open.getVisibilityTimeout() : null,
        open.getExtendSeconds(),
        AttributeSelection.of(
            new HashSet<>(open.getMessageSystemAttributeNamesList()),
            open.getMessageAttributeNamesList(),
            directory.region()));
  }

  /**
   * Checks a time of visibility.
   *
   * @throws TernException if it is not 0 to 43,200
   */
  public static void checkSeconds(String parameter, int seconds) {
    Ranges.check(parameter, seconds, 0, VISIBILITY_SECONDS, Ranges.BETWEEN);
  }

  /** The queue; fails with QUEUE_DOES_NOT_EXIST where there is none, or when he may not receive. */
  public CompletableFuture<QueueDefinition> find(Caller caller, Options options) {
    return authorizer
        .informed(caller)
        .thenCompose(_ -> directory.find(caller, options.queue))
        .thenApply(queue -> {
          checkStill(caller, queue);
          return queue;
        });
  }

  /**
   * Makes sure that a consumer may still receive.
   *
   * @throws TernException when he may not, or his key was withdrawn
   */
  public void checkStill(Caller caller, QueueDefinition queue) {
    authorizer.checkQueue(NEEDS, caller, directory.mirror().find(queue.name()).orElse(queue));
  }

  /** The same, certain to see every definition acknowledged before now on any node. */
  public CompletableFuture<QueueDefinition> fresh(Caller caller, Options options) {
    return directory.upToDate(caller).thenCompose(_ -> find(caller, options));
  }

  /** The queue's maxReceiveCount as it is now; the greatest number where it has none. */
  public int receivesBeforeDeadLetter(Options options) {
    return directory
        .mirror()
        .find(options.queue)
        .map(queue -> RedrivePolicy.of(queue.attributes()))
        .map(RedrivePolicy::maxReceiveCount)
        .orElse(Integer.MAX_VALUE);
  }

  /**
   * Receives; cancelling the future ends the wait and gives back what comes all the same. The
   * future ends on any thread.
   */
  public CompletableFuture<ReceivedMessages> receive(
      Caller caller, QueueDefinition queue, Options options, int most, long waitMillis) {
    try {
      authorizer.count(NEEDS, caller, OpenConsume.getDefaultInstance());
    } catch (TernException refusal) {
      return CompletableFuture.failedFuture(refusal);
    }
    directory.clients().received(queue.queue(), caller.identity());
    return queues.receive(
        queue,
        new ReceiveRequest(queue.queue(), most, options.visibilityMillis(queue), waitMillis, ""));
  }

  /** What was received as the consumer sees it. */
  public List<Received> render(
      Caller caller, QueueDefinition queue, Options options, ReceivedMessages.Messages messages) {
    queues.recorder().received(queue, messages, caller.identity());
    return render(queue, options.selection, caller.trace(), messages);
  }

  /** The same with all attributes, for a consumer within the node. */
  public List<Received> renderAll(
      QueueDefinition queue, String region, ReceivedMessages.Messages messages) {
    AttributeSelection everything = AttributeSelection.of(Set.of("All"), List.of("All"), region);
    return render(queue, everything, RequestTrace.NONE, messages);
  }

  private List<Received> render(
      QueueDefinition queue,
      AttributeSelection selection,
      RequestTrace trace,
      ReceivedMessages.Messages messages) {
    List<Received> all = new ArrayList<>(messages.messages().size());
    for (ReceivedMessages.Message message : messages.messages()) {
      all.add(
          new Received(
              messages.part(),
              message.delivery().number(),
              message.delivery().receiveCount(),
              contents.received(queue, messages.part(), message, selection, trace)));
    }
    return all;
  }

  /** Ends deliveries or hides them for longer, in one entry of each log; a reply for each. */
  public CompletableFuture<List<Reply>> settle(QueueDefinition queue, List<QueueCommand> commands) {
    return queues.execute(queue, commands);
  }

  /** Why a settlement had no effect; empty when it had. */
  public static Optional<TernException> refusal(Reply reply) {
    if (reply instanceof Reply.Done) {
      return Optional.empty();
    }
    if (reply instanceof Reply.Rejected rejected) {
      return Optional.of(new TernException(rejected.code(), rejected.detail()));
    }
    return Optional.of(new TernException(ErrorCode.INTERNAL_FAILURE));
  }
}
