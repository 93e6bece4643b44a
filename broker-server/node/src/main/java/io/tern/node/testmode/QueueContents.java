package io.tern.node.testmode;

import io.tern.node.api.Caller;
import io.tern.node.sqs.Peeking;
import io.tern.proto.messaging.PeekRequest;
import io.tern.proto.messaging.PeekResult;
import io.tern.proto.messaging.PeekedMessage;
import io.tern.proto.sqs.Message;
import io.tern.proto.sqs.MessageAttributeValue;
import io.tern.protocols.JsonObject;
import io.tern.protocols.JsonValue;
import io.tern.state.Arn;
import io.tern.state.limits.GrpcLimits;
import io.tern.state.limits.TestModeLimits;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.TreeMap;

/**
 * The messages of a queue in every state, oldest first, read without receiving them.
 *
 * @param isTruncated whether the queue may have more
 */
record QueueContents(List<PeekedMessage> messages, boolean isTruncated) {
  /**
   * Reads page after page. It blocks.
   *
   * @param queue its name, URL or ARN
   */
  static QueueContents read(Peeking peeking, Caller caller, String queue, Deadline deadline) {
    PeekRequest.Builder request =
        PeekRequest.newBuilder()
            .setQueueUrl(
                Arn.queue(queue)
                    .map(name -> "/" + name.account() + "/" + name.name())
                    .orElse(queue))
            .setMaxMessages(GrpcLimits.PEEK_MESSAGES);
    List<PeekedMessage> all = new ArrayList<>();
    long bytes = 0;
    while (all.size() <= TestModeLimits.PEEK_MESSAGES && bytes < TestModeLimits.PEEK_BYTES) {
      PeekResult page = deadline.join(peeking.peek(caller, request.build()));
      all.addAll(page.getMessagesList());
      if (page.getMessagesCount() == 0 || page.getLastPage()) {
        return new QueueContents(
            all, page.getIncomplete() || page.getMessagesCount() == GrpcLimits.PEEK_MESSAGES);
      }
      bytes += page.getSerializedSize();
      request.setBeyond(all.getLast().getNumber());
    }
    return new QueueContents(all.stream().limit(TestModeLimits.PEEK_MESSAGES).toList(), true);
  }

  JsonObject json() {
    return new JsonObject()
        .with("messages", messages.stream().map(QueueContents::json).toList())
        .with("truncated", new JsonValue.Literal(Boolean.toString(isTruncated)));
  }

  private static JsonObject json(PeekedMessage peeked) {
    Message message = peeked.getMessage();
    JsonObject json =
        new JsonObject()
            .with("messageId", message.getMessageId())
            .with("body", message.getBody())
            .with("state", state(peeked.getState()))
            .with("receiveCount", number(message, "ApproximateReceiveCount"))
            .with("sentAt", JsonAnswers.time(number(message, "SentTimestamp")));
    if (message.containsAttributes("MessageGroupId")) {
      json.with("groupId", message.getAttributesOrThrow("MessageGroupId"));
    }
    JsonObject attributes = new JsonObject();
    new TreeMap<>(message.getMessageAttributesMap())
        .forEach((name, value) -> attributes.with(name, json(value)));
    return json.with("attributes", attributes);
  }

  private static JsonObject json(MessageAttributeValue value) {
    JsonObject json = new JsonObject().with("dataType", value.getDataType());
    return value.hasBinaryValue()
        ? json.with("binaryValue", base64(value))
        : json.with("stringValue", value.getStringValue());
  }

  static String base64(MessageAttributeValue value) {
    return Base64.getEncoder().encodeToString(value.getBinaryValue().toByteArray());
  }

  private static long number(Message message, String attribute) {
    return Long.parseLong(message.getAttributesOrDefault(attribute, "0"));
  }

  private static String state(PeekedMessage.State state) {
    return switch (state) {
      case VISIBLE, STATE_UNSPECIFIED, UNRECOGNIZED -> "visible";
      case IN_FLIGHT -> "inFlight";
      case DELAYED -> "delayed";
    };
  }
}
