package io.tern.node.links;

import io.tern.node.memory.Reservation;
import io.tern.node.outbound.Outcome;
import io.tern.node.sqs.LinkedQueues;
import io.tern.proto.sqs.BatchResultErrorEntry;
import io.tern.proto.sqs.ChangeMessageVisibilityBatchRequest;
import io.tern.proto.sqs.ChangeMessageVisibilityBatchResult;
import io.tern.proto.sqs.DeleteMessageBatchRequest;
import io.tern.proto.sqs.DeleteMessageBatchResult;
import io.tern.proto.sqs.GetQueueAttributesRequest;
import io.tern.proto.sqs.GetQueueAttributesResult;
import io.tern.proto.sqs.GetQueueUrlRequest;
import io.tern.proto.sqs.GetQueueUrlResult;
import io.tern.proto.sqs.Message;
import io.tern.proto.sqs.ReceiveMessageRequest;
import io.tern.proto.sqs.ReceiveMessageResult;
import io.tern.proto.sqs.SendMessageBatchRequest;
import io.tern.proto.sqs.SendMessageBatchResult;
import io.tern.state.Arn;
import io.tern.state.limits.Limits;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** A remote's queue as the source or target of a link. */
final class RemoteEnd implements QueueEnd {
  private static final String SEND = "SendMessageBatch";
  private static final List<String> COUNTS =
      List.of(
          "ApproximateNumberOfMessages",
          "ApproximateNumberOfMessagesNotVisible",
          "ApproximateNumberOfMessagesDelayed");

  private final RemoteClient client;
  private final String queue;
  private volatile String url = "";

  /**
   * @param queue a name or an ARN
   */
  RemoteEnd(RemoteClient client, String queue) {
    this.client = client;
    this.queue = queue;
  }

  /** The queue's URL. It is only a parameter: requests always go to the remote's own URLs. */
  String url() throws LinkFailure {
    if (url.isEmpty()) {
      GetQueueUrlRequest.Builder request = GetQueueUrlRequest.newBuilder().setQueueName(queue);
      Arn.queue(queue)
          .ifPresent(
              name -> request.setQueueName(name.name()).setQueueOwnerAwsAccountId(name.account()));
      url = client.call("GetQueueUrl", request.build(), GetQueueUrlResult.class).getQueueUrl();
    }
    if (url.isEmpty()) {
      throw new LinkFailure(client.problem("GetQueueUrl", "the response has no QueueUrl"));
    }
    return url;
  }

  @Override
  public List<SourceMessage> receive(int most, int waitSeconds, Reservation memory)
      throws LinkFailure {
    ReceiveMessageRequest request =
        ReceiveMessageRequest.newBuilder()
            .setQueueUrl(url())
            .setMaxNumberOfMessages(most)
            .setWaitTimeSeconds(waitSeconds)
            .setVisibilityTimeout(LinkLimits.HIDDEN_SECONDS)
            // The older of the two parameters for system attributes, which every server knows.
            .addAttributeNames("All")
            .addAllMessageAttributeNames(LinkedQueues.ATTRIBUTE_NAMES)
            .build();
    List<Message> messages =
        client
            .call(
                "ReceiveMessage",
                request,
                ReceiveMessageResult.class,
                bytes ->
                    memory.request(
                        LinkLimits.COPIES * Math.min(bytes, (long) most * Limits.MESSAGE_BYTES)))
            .getMessagesList();
    if (messages.size() > most
        || messages.stream().anyMatch(each -> each.getMessageId().isEmpty())) {
      throw new LinkFailure(
          client.problem(
              "ReceiveMessage", "the response has too many messages, or one without an id"));
    }
    return messages.stream().<SourceMessage>map(Fetched::new).toList();
  }

  @Override
  public List<Outcome> send(List<OutgoingMessage> batch) throws LinkFailure {
    SendMessageBatchRequest.Builder request =
        SendMessageBatchRequest.newBuilder().setQueueUrl(url());
    for (OutgoingMessage outgoing : batch) {
      request.addEntries(outgoing.entry(request.getEntriesCount()));
    }
    SendMessageBatchResult result =
        client.call(SEND, request.build(), SendMessageBatchResult.class);
    Map<String, Outcome> outcomes = new HashMap<>();
    result
        .getSuccessfulList()
        .forEach(sent -> outcomes.put(sent.getId(), new Outcome.Delivered(0, "")));
    for (BatchResultErrorEntry error : result.getFailedList()) {
      String reason = reason(SEND, error);
      outcomes.put(
          error.getId(),
          isTemporary(error) ? new Outcome.Retry(0, reason) : new Outcome.Refused(0, reason));
    }
    Outcome unanswered = new Outcome.Retry(0, client.problem(SEND, "the response omits a message"));
    return request.getEntriesList().stream()
        .map(entry -> outcomes.getOrDefault(entry.getId(), unanswered))
        .toList();
  }

  @Override
  public List<Message> delete(List<Message> messages) throws LinkFailure {
    String action = "DeleteMessageBatch";
    DeleteMessageBatchRequest.Builder request =
        DeleteMessageBatchRequest.newBuilder().setQueueUrl(url());
    for (int i = 0; i < messages.size(); i++) {
      request
          .addEntriesBuilder()
          .setId(Integer.toString(i))
          .setReceiptHandle(messages.get(i).getReceiptHandle());
    }
    return refused(
        action,
        messages,
        client.call(action, request.build(), DeleteMessageBatchResult.class).getFailedList());
  }

  @Override
  public boolean hide(List<Message> messages, int seconds) throws LinkFailure {
    String action = "ChangeMessageVisibilityBatch";
    ChangeMessageVisibilityBatchRequest.Builder request =
        ChangeMessageVisibilityBatchRequest.newBuilder().setQueueUrl(url());
    for (int i = 0; i < messages.size(); i++) {
      request
          .addEntriesBuilder()
          .setId(Integer.toString(i))
          .setReceiptHandle(messages.get(i).getReceiptHandle())
          .setVisibilityTimeout(seconds);
    }
    ChangeMessageVisibilityBatchResult result =
        client.call(action, request.build(), ChangeMessageVisibilityBatchResult.class);
    return refused(action, messages, result.getFailedList()).isEmpty();
  }

  @Override
  public long count() throws LinkFailure {
    GetQueueAttributesRequest request =
        GetQueueAttributesRequest.newBuilder()
            .setQueueUrl(url())
            .addAllAttributeNames(COUNTS)
            .build();
    GetQueueAttributesResult result =
        client.call("GetQueueAttributes", request, GetQueueAttributesResult.class);
    long count = 0;
    for (String name : COUNTS) {
      String number =
          result.getAttributesOrDefault(name, name.equals(COUNTS.getFirst()) ? "" : "0");
      if (!number.matches("[0-9]{1,15}")) {
        throw new LinkFailure(client.problem("GetQueueAttributes", "the response has no " + name));
      }
      count += Long.parseLong(number);
    }
    return count;
  }

  /** The messages whose receipts were refused for good. */
  private List<Message> refused(
      String action, List<Message> messages, List<BatchResultErrorEntry> errors)
      throws LinkFailure {
    Set<String> ids = new HashSet<>();
    for (BatchResultErrorEntry error : errors) {
      if (isTemporary(error)) {
        throw new LinkFailure(reason(action, error));
      }
      ids.add(error.getId());
    }
    return IntStream.range(0, messages.size())
        .filter(i -> ids.contains(Integer.toString(i)))
        .mapToObj(messages::get)
        .toList();
  }

  private static boolean isTemporary(BatchResultErrorEntry error) {
    return !error.getSenderFault() || error.getCode().contains("Throttl");
  }

  private String reason(String action, BatchResultErrorEntry error) {
    return client.problem(action, error.getCode() + ": " + error.getMessage());
  }

  private record Fetched(Message receipt) implements SourceMessage {
    @Override
    public int bytes() {
      return receipt.getSerializedSize();
    }

    @Override
    public Optional<Message> read() {
      return Optional.of(receipt);
    }

    @Override
    public boolean unload() {
      return false;
    }
  }
}
