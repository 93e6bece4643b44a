package io.tern.node.sqs;

import static io.tern.node.api.Replies.invalid;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.QueueDirectory;
import io.tern.node.api.Replies;
import io.tern.node.queues.PeekCodec;
import io.tern.node.queues.PeekedMessages;
import io.tern.node.queues.QueueRouter;
import io.tern.node.service.TargetRedrive;
import io.tern.proto.console.BrowseMessagesRequest;
import io.tern.proto.console.BrowseMessagesResult;
import io.tern.proto.messaging.PeekedMessage;
import io.tern.proto.peer.BrowseAnswer;
import io.tern.proto.peer.BrowseCall;
import io.tern.protocols.MessageSearch;
import io.tern.protocols.TernException;
import io.tern.state.FeatureLevel;
import io.tern.state.QueueName;
import io.tern.state.catalogue.PartState;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.BrowseLimits;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.GrpcLimits;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** BrowseMessages: previews of a queue's messages, and the search in them. */
final class BrowseApi {
  private final QueueRouter queues;
  private final QueueDirectory directory;
  private final Peeking peeking;

  BrowseApi(QueueRouter queues, QueueDirectory directory, Peeking peeking) {
    this.queues = queues;
    this.directory = directory;
    this.peeking = peeking;
  }

  void addTo(OperationHandlers table) {
    table.add("BrowseMessages", BrowseMessagesRequest.class, this::browse);
  }

  private CompletableFuture<BrowseMessagesResult> browse(
      Caller caller, BrowseMessagesRequest request) {
    QueueName name = directory.named(caller, request.getQueueUrl());
    int most = request.getMaxMessages() == 0 ? GrpcLimits.PEEK_MESSAGES : request.getMaxMessages();
    Ranges.check("MaxMessages", most, 1, GrpcLimits.PEEK_MESSAGES, Ranges.BETWEEN);
    Ranges.check(
        "PreviewBytes", request.getPreviewBytes(), 0, (int) GrpcLimits.PEEK_BYTES, Ranges.BETWEEN);
    checkNumbers(request.getNumbersList());
    if (request.getBeyond() < 0 || request.getBeyond() == Long.MAX_VALUE) {
      throw invalid("Beyond must be the number of a message.");
    }
    if (new MessageSearch(request.getContains()).isCompound() || request.getCountOnly()) {
      Replies.requireLevel(directory.mirror(), FeatureLevel.QUEUE_CONTROLS);
    }
    BrowseCall.Builder call =
        BrowseCall.newBuilder()
            .setMaxMessages(most)
            .setNewestFirst(request.getNewestFirst())
            .setBeyond(request.getBeyond())
            .setPreviewBytes(request.getPreviewBytes())
            .setContains(request.getContains())
            .setCountOnly(request.getCountOnly())
            .setState(state(request.getState()))
            .addAllNumbers(request.getNumbersList());
    return find(caller, name, request.getPart())
        .thenCompose(queue ->
            ask(caller, queue, request.getPart(), call).thenApply(answer -> result(queue, answer)));
  }

  /** The caller may have learned of the part from a node whose mirror is ahead. */
  private CompletableFuture<QueueDefinition> find(Caller caller, QueueName name, int part) {
    return directory
        .find(caller, name)
        .thenCompose(queue ->
            part < queue.partitions().size()
                ? CompletableFuture.completedFuture(queue)
                : directory.fresh(caller, name));
  }

  /** What the leader of that part finds; he stops when the caller has gone. */
  CompletableFuture<BrowseAnswer> ask(
      Caller caller, QueueDefinition queue, int part, BrowseCall.Builder call) {
    Ranges.check("Part", part, 0, queue.partitions().size() - 1, Ranges.BETWEEN);
    CompletableFuture<BrowseAnswer> asked = queues.browse(queue.part(part), call);
    var _ = caller.gone().thenRun(() -> asked.cancel(false));
    return caller.bringHome(asked).thenApply(BrowseApi::unlessBusy);
  }

  private static BrowseAnswer unlessBusy(BrowseAnswer answer) {
    if (answer.getBusy()) {
      throw new TernException(
          ErrorCode.REQUEST_THROTTLED,
          "Too many browse or search requests are in progress. Please try again.");
    }
    return answer;
  }

  PeekedMessage shown(QueueDefinition queue, BrowseAnswer.Found found) {
    return peeking.shown(queue, PeekCodec.message(found.getPeeked()));
  }

  TargetRedrive.Letter letter(QueueDefinition queue, BrowseAnswer.Found found) {
    PeekedMessages.Message stored = PeekCodec.message(found.getPeeked());
    PeekedMessage shown = peeking.shown(queue, stored);
    return new TargetRedrive.Letter(
        shown.getNumber(),
        shown.getMessage(),
        directory.keyring().messages().ofQueue(stored.received().stored().plainContent()));
  }

  private BrowseMessagesResult result(QueueDefinition queue, BrowseAnswer answer) {
    BrowseMessagesResult.Builder result =
        BrowseMessagesResult.newBuilder()
            .setLookedAt(answer.getLookedAt())
            .setTotal(answer.getTotal())
            .setMatches(answer.getMatches())
            .setNext(answer.getNext())
            .setIncomplete(answer.getIncomplete())
            .setParts(queue.partitions().size());
    queue.activeParts().stream()
        .sorted(Comparator.comparing(part -> queue.state(part) == PartState.OPEN))
        .forEach(part -> result.addActiveParts(part.queue().partIndex()));
    for (BrowseAnswer.Found found : answer.getMessagesList()) {
      result
          .addMessagesBuilder()
          .setPeeked(shown(queue, found))
          .setSizeBytes(found.getBodyBytes())
          .setPublishedId(found.getPublishedId())
          .setTopicArn(found.getTopicArn());
    }
    return result.build();
  }

  static void checkNumbers(List<Long> numbers) {
    if (numbers.size() > BrowseLimits.CHOSEN_MESSAGES) {
      throw invalid("One call may name at most " + BrowseLimits.CHOSEN_MESSAGES + " messages.");
    }
    if (numbers.stream().filter(number -> number > 0).distinct().count() < numbers.size()) {
      throw invalid("Message numbers begin at 1, and each may be named only once.");
    }
  }

  private static BrowseCall.State state(PeekedMessage.State state) {
    return switch (state) {
      case STATE_UNSPECIFIED -> BrowseCall.State.ANY;
      case VISIBLE -> BrowseCall.State.VISIBLE;
      case IN_FLIGHT -> BrowseCall.State.IN_FLIGHT;
      case DELAYED -> BrowseCall.State.DELAYED;
      case UNRECOGNIZED -> throw invalid("State must be VISIBLE, IN_FLIGHT or DELAYED.");
    };
  }
}
