package io.tern.node.sqs;

import io.tern.node.api.Caller;
import io.tern.node.api.MessageChecks;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.QueueDirectory;
import io.tern.node.api.RequiredParameters;
import io.tern.node.queues.QueueRouter;
import io.tern.node.queues.ReceiveRequest;
import io.tern.node.queues.ReceivedMessages;
import io.tern.node.tracing.RequestTrace;
import io.tern.proto.sqs.ChangeMessageVisibilityRequest;
import io.tern.proto.sqs.ChangeMessageVisibilityResult;
import io.tern.proto.sqs.DeleteMessageRequest;
import io.tern.proto.sqs.DeleteMessageResult;
import io.tern.proto.sqs.ReceiveMessageRequest;
import io.tern.proto.sqs.ReceiveMessageResult;
import io.tern.proto.sqs.SendMessageRequest;
import io.tern.proto.sqs.SendMessageResult;
import io.tern.protocols.TernException;
import io.tern.state.Command;
import io.tern.state.QueueName;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import java.util.concurrent.CompletableFuture;

/** The operations on single messages: send, receive, delete, change visibility. */
public final class MessageApi {
  private static final String ATTEMPT_ID = "ReceiveRequestAttemptId";

  private final QueueRouter queues;
  private final GuardedPolls polls;
  private final LargeReceives large;
  private final QueueDirectory directory;
  private final MessageContents contents;
  private final NewMessages outgoing;
  private final Settling settling;

  /** Makes the operations over parts that the batch operations share. */
  MessageApi(
      QueueRouter queues,
      GuardedPolls polls,
      LargeReceives large,
      QueueDirectory directory,
      MessageContents contents,
      NewMessages outgoing,
      Settling settling) {
    this.queues = queues;
    this.polls = polls;
    this.large = large;
    this.directory = directory;
    this.contents = contents;
    this.outgoing = outgoing;
    this.settling = settling;
  }

  /** Enters the operations. */
  public void addTo(OperationHandlers table) {
    table.add("SendMessage", SendMessageRequest.class, this::sendMessage);
    table.add("ReceiveMessage", ReceiveMessageRequest.class, this::receiveMessage);
    table.add("DeleteMessage", DeleteMessageRequest.class, this::deleteMessage);
    table.add(
        "ChangeMessageVisibility",
        ChangeMessageVisibilityRequest.class,
        this::changeMessageVisibility);
  }

  CompletableFuture<SendMessageResult> sendMessage(Caller caller, SendMessageRequest request) {
    QueueName name = directory.named(caller, request.getQueueUrl());
    RequiredParameters.check(request);
    return directory.use(caller, name, queue -> send(caller, queue, request));
  }

  private CompletableFuture<SendMessageResult> send(
      Caller caller, QueueDefinition queue, SendMessageRequest request) {
    directory.clients().sent(queue.queue(), caller.identity());
    NewMessages.Message message =
        outgoing.message(
            caller,
            queue,
            queues.partInTurn(queue),
            NewMessages.Parts.of(request),
            SendChecks.Way.ALONE);
    return caller
        .bringHome(queues.send(queue, message.command()))
        .thenApply(reply -> {
          NewMessages.Sent sent = outgoing.sent(message, reply);
          SendMessageResult.Builder result =
              SendMessageResult.newBuilder()
                  .setMessageId(sent.messageId())
                  .setMd5OfMessageBody(message.bodyMd5());
          message.attributesMd5().ifPresent(result::setMd5OfMessageAttributes);
          message.systemAttributesMd5().ifPresent(result::setMd5OfMessageSystemAttributes);
          sent.sequenceNumber().ifPresent(result::setSequenceNumber);
          return result.build();
        });
  }

  CompletableFuture<ReceiveMessageResult> receiveMessage(
      Caller caller, ReceiveMessageRequest request) {
    return directory.use(
        caller,
        directory.named(caller, request.getQueueUrl()),
        queue -> receive(caller, queue, request));
  }

  private CompletableFuture<ReceiveMessageResult> receive(
      Caller caller, QueueDefinition queue, ReceiveMessageRequest request) {
    int most = request.hasMaxNumberOfMessages() ? request.getMaxNumberOfMessages() : 1;
    Ranges.check("MaxNumberOfMessages", most, 1, Limits.BATCH_ENTRIES, Ranges.BETWEEN);
    Ranges.check("WaitTimeSeconds", request.getWaitTimeSeconds(), 0, 20, Ranges.COMPARED);
    Ranges.check("VisibilityTimeout", request.getVisibilityTimeout(), 0, 43_200, Ranges.BETWEEN);
    String attemptId = attemptId(queue, request);
    long visibility =
        request.hasVisibilityTimeout()
            ? 1_000L * request.getVisibilityTimeout()
            : Command.QUEUE_DEFAULT;
    long wait =
        1_000L
            * (request.hasWaitTimeSeconds()
                ? request.getWaitTimeSeconds()
                : QueueAttributeViews.waitSeconds(queue));
    AttributeSelection selection = AttributeSelection.of(request, caller.region());
    directory.clients().received(queue.queue(), caller.identity());
    return polls
        .receive(
            caller,
            queue,
            new ReceiveRequest(
                queue.queue(), most, visibility, wait, attemptId, LargeReceives.EAGER_BYTES))
        .thenCompose(found -> large.whole(caller, queue, found))
        .thenApply(found ->
            switch (found) {
              case ReceivedMessages.Messages messages -> {
                queues.recorder().received(queue, messages, caller.identity());
                yield result(queue, messages, selection, caller.trace());
              }
              case ReceivedMessages.Refused refused -> throw refusal(refused, attemptId);
            });
  }

  /** Standard queues ignore the id, whatever it is: some clients always send one. */
  private static String attemptId(QueueDefinition queue, ReceiveMessageRequest request) {
    if (!QueueAttributeViews.isFifo(queue) || !request.hasReceiveRequestAttemptId()) {
      return "";
    }
    MessageChecks.checkId(ATTEMPT_ID, request.getReceiveRequestAttemptId());
    return request.getReceiveRequestAttemptId();
  }

  /** The rules give only the reason why a value is refused, and of a receive only the id can be. */
  private static TernException refusal(ReceivedMessages.Refused refused, String attemptId) {
    String detail =
        refused.code() == ErrorCode.INVALID_PARAMETER_VALUE
            ? "Value "
                + attemptId
                + " for parameter "
                + ATTEMPT_ID
                + " is invalid. Reason: "
                + refused.detail()
            : refused.detail();
    return new TernException(refused.code(), detail);
  }

  private ReceiveMessageResult result(
      QueueDefinition queue,
      ReceivedMessages.Messages messages,
      AttributeSelection selection,
      RequestTrace trace) {
    ReceiveMessageResult.Builder result = ReceiveMessageResult.newBuilder();
    for (ReceivedMessages.Message message : messages.messages()) {
      result.addMessages(contents.received(queue, messages.part(), message, selection, trace));
    }
    return result.build();
  }

  CompletableFuture<DeleteMessageResult> deleteMessage(
      Caller caller, DeleteMessageRequest request) {
    RequiredParameters.check(request);
    return directory
        .find(caller, directory.named(caller, request.getQueueUrl()))
        .thenCompose(queue ->
            caller.bringHome(
                queues.send(queue, settling.delete(queue.queue(), request.getReceiptHandle()))))
        .thenApply(reply -> {
          settling.checkSettled(reply, request.getReceiptHandle(), 0);
          return DeleteMessageResult.getDefaultInstance();
        });
  }

  CompletableFuture<ChangeMessageVisibilityResult> changeMessageVisibility(
      Caller caller, ChangeMessageVisibilityRequest request) {
    RequiredParameters.check(request);
    int seconds = request.getVisibilityTimeout();
    return directory
        .find(caller, directory.named(caller, request.getQueueUrl()))
        .thenCompose(queue ->
            caller.bringHome(
                queues.send(
                    queue,
                    settling.changeVisibility(queue.queue(), request.getReceiptHandle(), seconds))))
        .thenApply(reply -> {
          settling.checkSettled(reply, request.getReceiptHandle(), seconds);
          return ChangeMessageVisibilityResult.getDefaultInstance();
        });
  }
}
