package io.tern.node.links;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.api.MessageChecks;
import io.tern.node.sqs.LinkedQueues;
import io.tern.proto.sqs.Message;
import io.tern.proto.sqs.MessageAttributeValue;
import io.tern.proto.sqs.SendMessageBatchRequestEntry;
import io.tern.state.limits.Limits;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A received message on its way across a link.
 *
 * @param mark the link's own
 */
record OutgoingMessage(Message message, boolean isFifo, String mark, Form form) {
  private static final String TRACE_HEADER = "AWSTraceHeader";

  /**
   * What is sent beside the body and the attributes, in the order in which a target is offered it.
   * The extras are the trace header and a standard queue's group, which not every server takes.
   */
  enum Form {
    WHOLE,
    WITHOUT_MARKS,
    WITHOUT_EXTRAS,
    BARE;

    boolean hasMarks() {
      return this == WHOLE || this == WITHOUT_EXTRAS;
    }

    boolean hasExtras() {
      return this == WHOLE || this == WITHOUT_MARKS;
    }
  }

  /** What to offer a target that has refused this; empty if it has refused every other form. */
  Optional<OutgoingMessage> reduced() {
    Set<SendMessageBatchRequestEntry> offered = new HashSet<>();
    for (Form each : Form.values()) {
      OutgoingMessage outgoing = new OutgoingMessage(message, isFifo, mark, each);
      if (offered.add(outgoing.entry(0)) && each.compareTo(form) > 0) {
        return Optional.of(outgoing);
      }
    }
    return Optional.empty();
  }

  /** Whether it has crossed this link before. */
  boolean isLooping() {
    return marks().contains(mark);
  }

  /** Whether it must not be sent before that one, which was received earlier, has arrived. */
  boolean follows(OutgoingMessage earlier) {
    return isFifo && group(message).equals(group(earlier.message));
  }

  /**
   * The same for every receive of the message, and for no other message. The sender's deduplication
   * id would not do: two messages that were sent hours apart may share it, and cross together.
   */
  static UUID key(Message message) {
    String sequenceNumber = message.getAttributesOrDefault("SequenceNumber", "");
    return UUID.nameUUIDFromBytes((message.getMessageId() + "/" + sequenceNumber).getBytes(UTF_8));
  }

  /**
   * What is sent to a remote. No SQS server takes the reserved attributes that a topic can deliver.
   */
  SendMessageBatchRequestEntry entry(int index) {
    return entry(index, MessageChecks::isReservedName);
  }

  private SendMessageBatchRequestEntry entry(int index, Predicate<String> isLeftOut) {
    SendMessageBatchRequestEntry.Builder entry =
        SendMessageBatchRequestEntry.newBuilder()
            .setId(Integer.toString(index))
            .setMessageBody(message.getBody())
            .putAllMessageAttributes(message.getMessageAttributesMap())
            .removeMessageAttributes(LinkedQueues.MARKS);
    message.getMessageAttributesMap().keySet().stream()
        .filter(isLeftOut)
        .forEach(entry::removeMessageAttributes);
    if (isFifo) {
      entry.setMessageDeduplicationId(key(message).toString());
    }
    if (!group(message).isEmpty() && (isFifo || form.hasExtras())) {
      entry.setMessageGroupId(group(message));
    }
    if (form.hasMarks() && entry.getMessageAttributesCount() < Limits.MESSAGE_ATTRIBUTES) {
      List<String> marks =
          Stream.concat(Stream.of(mark), marks().stream()).limit(LinkLimits.MARKS).toList();
      entry.putMessageAttributes(LinkedQueues.MARKS, text(String.join(" ", marks)));
    }
    String trace = message.getAttributesOrDefault(TRACE_HEADER, "");
    if (form.hasExtras() && !trace.isEmpty()) {
      entry.putMessageSystemAttributes(TRACE_HEADER, text(trace));
    }
    return entry.build();
  }

  /** The same for a local queue, which also keeps the id, the sender and the time of sending. */
  LinkedQueues.Pulled pulled() {
    String sent = message.getAttributesOrDefault("SentTimestamp", "");
    String sender = message.getAttributesOrDefault("SenderId", "");
    return new LinkedQueues.Pulled(
        entry(0, _ -> false),
        id(),
        sender.length() <= LinkLimits.SENDER_CHARACTERS ? sender : "",
        sent.matches("[0-9]{1,15}") ? Long.parseLong(sent) : 0);
  }

  private UUID id() {
    try {
      return UUID.fromString(message.getMessageId());
    } catch (IllegalArgumentException otherForm) {
      return key(message);
    }
  }

  /** Empty if the message has none. */
  static String group(Message message) {
    return message.getAttributesOrDefault("MessageGroupId", "");
  }

  /** The newest first. */
  private List<String> marks() {
    MessageAttributeValue marks = message.getMessageAttributesMap().get(LinkedQueues.MARKS);
    return marks == null
        ? List.of()
        : Arrays.stream(marks.getStringValue().split(" ", LinkLimits.MARKS + 1))
            .limit(LinkLimits.MARKS)
            .toList();
  }

  private static MessageAttributeValue text(String value) {
    return MessageAttributeValue.newBuilder().setDataType("String").setStringValue(value).build();
  }
}
