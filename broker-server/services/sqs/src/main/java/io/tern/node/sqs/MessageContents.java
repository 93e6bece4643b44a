package io.tern.node.sqs;

import io.tern.disk.StoredMessage;
import io.tern.node.api.MessageChecks;
import io.tern.node.queues.ReceivedMessages;
import io.tern.node.secrets.EncryptedMessages;
import io.tern.node.secrets.Keyring;
import io.tern.node.tracing.RequestTrace;
import io.tern.proto.content.ContentAttribute;
import io.tern.proto.content.MessageContent;
import io.tern.proto.sqs.Message;
import io.tern.proto.sqs.MessageAttributeValue;
import io.tern.protocols.MessageDigests;
import io.tern.state.Arn;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.topics.envelope.QueueRendering;
import io.tern.topics.envelope.TraceHeader;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A stored message's content to the message that a receiver sees, as far as he asked for it. */
final class MessageContents {
  private final MessageDigests digests;
  private final ReceiptHandles receipts;
  private final EncryptedMessages messages;

  MessageContents(MessageDigests digests, ReceiptHandles receipts, Keyring keyring) {
    this.messages = keyring.messages();
    this.digests = digests;
    this.receipts = receipts;
  }

  static void addAttributes(
      MessageContent.Builder content, Map<String, MessageAttributeValue> attributes) {
    for (Map.Entry<String, MessageAttributeValue> attribute : attributes.entrySet()) {
      ContentAttribute.Builder stored =
          ContentAttribute.newBuilder()
              .setName(attribute.getKey())
              .setDataType(attribute.getValue().getDataType());
      if (attribute.getValue().hasBinaryValue()) {
        stored.setBinary(attribute.getValue().getBinaryValue());
      } else {
        stored.setText(attribute.getValue().getStringValue());
      }
      content.addAttributes(stored);
    }
  }

  /**
   * What the receiver gets.
   *
   * @param part the part of the queue that the message is in
   * @param trace of the receive
   */
  Message received(
      QueueDefinition queue,
      QueueId part,
      ReceivedMessages.Message received,
      AttributeSelection selection,
      RequestTrace trace) {
    MessageContent content = messages.ofQueue(received.stored().plainContent());
    trace.received(queue.name().name(), content);
    return received(queue, part, received, content, selection);
  }

  Message received(
      QueueDefinition queue,
      QueueId part,
      ReceivedMessages.Message received,
      MessageContent content,
      AttributeSelection selection) {
    Message.Builder message =
        Message.newBuilder()
            .setMessageId(new UUID(content.getIdHigh(), content.getIdLow()).toString())
            .setReceiptHandle(
                receipts.seal(
                    part, received.delivery().number(), received.delivery().receiveCount()))
            .setMd5OfBody(content.getBodyMd5())
            .setBodyBytes(content.getBodyUtf8());
    if (content.getSenderId().equals(QueueRendering.SENDER_ID)) {
      keepToPermitted(message);
    }
    if (selection.wantsSystemAttributes()) {
      addSystemAttributes(message, received, content, selection);
      addQueueAttributes(message, queue, received.stored(), content, selection);
    }
    if (selection.wantsMessageAttributes()) {
      addMessageAttributes(message, content.getAttributesList(), selection);
    }
    return message.build();
  }

  /**
   * A topic takes characters that a queue does not, and that XML cannot carry. Notifications are
   * stored as references, so they meet the check of all other writers only here.
   */
  private void keepToPermitted(Message.Builder message) {
    if (!MessageChecks.isPermitted(message.getBodyBytes().toByteArray())) {
      String permitted = MessageChecks.permitted(message.getBody());
      message.setBody(permitted).setMd5OfBody(digests.ofBody(permitted));
    }
  }

  private void addMessageAttributes(
      Message.Builder message, List<ContentAttribute> attributes, AttributeSelection selection) {
    for (ContentAttribute attribute : attributes) {
      if (selection.wantsMessageAttribute(attribute.getName())) {
        MessageAttributeValue.Builder value =
            MessageAttributeValue.newBuilder()
                .setDataType(MessageChecks.permitted(attribute.getDataType()));
        if (attribute.hasBinary()) {
          value.setBinaryValue(attribute.getBinary());
        } else {
          value.setStringValue(MessageChecks.permitted(attribute.getText()));
        }
        message.putMessageAttributes(attribute.getName(), value.build());
      }
    }
    digests
        .ofAttributes(message.getMessageAttributesMap())
        .ifPresent(message::setMd5OfMessageAttributes);
  }

  private static void addSystemAttributes(
      Message.Builder message,
      ReceivedMessages.Message received,
      MessageContent content,
      AttributeSelection selection) {
    put(message, selection, "SenderId", content.getSenderId());
    long sentMillis =
        content.getFirstSentMillis() > 0
            ? content.getFirstSentMillis()
            : received.stored().sentMillis();
    put(message, selection, "SentTimestamp", Long.toString(sentMillis));
    put(
        message,
        selection,
        "ApproximateReceiveCount",
        Integer.toString(received.delivery().receiveCount()));
    put(
        message,
        selection,
        "ApproximateFirstReceiveTimestamp",
        Long.toString(received.delivery().firstReceivedMillis()));
    put(message, selection, "MessageGroupId", received.stored().group());
    put(message, selection, "AWSTraceHeader", TraceHeader.given(content.getTraceHeader()));
  }

  /** What a message has from the kind of its queue, or from having been moved here. */
  private void addQueueAttributes(
      Message.Builder message,
      QueueDefinition queue,
      StoredMessage stored,
      MessageContent content,
      AttributeSelection selection) {
    QueueName source = stored.deadLetterSource();
    if (source != null) {
      put(message, selection, "DeadLetterQueueSourceArn", Arn.of(selection.region(), source));
    }
    if (QueueAttributeViews.isFifo(queue)) {
      put(message, selection, "SequenceNumber", NewMessages.sequenceNumber(stored.number()));
      put(
          message,
          selection,
          "MessageDeduplicationId",
          source == null ? content.getDeduplicationId() : message.getMessageId());
    }
  }

  private static void put(
      Message.Builder message, AttributeSelection selection, String name, String value) {
    if (!value.isEmpty() && selection.wantsSystemAttribute(name)) {
      message.putAttributes(name, value);
    }
  }
}
