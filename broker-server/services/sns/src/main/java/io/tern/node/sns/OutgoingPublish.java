package io.tern.node.sns;

import com.google.protobuf.ByteString;
import io.tern.node.api.Caller;
import io.tern.node.api.MessageChecks;
import io.tern.node.config.RandomIds;
import io.tern.node.config.WallClock;
import io.tern.node.queues.Deduplications;
import io.tern.node.secrets.EncryptedMessages;
import io.tern.node.secrets.Keyring;
import io.tern.proto.content.ContentAttribute;
import io.tern.proto.content.TopicMessage;
import io.tern.state.Arn;
import io.tern.state.MessageId;
import io.tern.state.Reply;
import io.tern.state.TopicCommand;
import io.tern.state.TopicCommand.Publish;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.topics.envelope.Notice;
import io.tern.topics.policy.FifoIds;
import io.tern.topics.policy.TopicAttributeChecks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Makes checked messages ready for their topic: identity, time and encoding are given here. */
final class OutgoingPublish {

  /**
   * What a caller said of one message.
   *
   * @param subject empty for none
   * @param structured whether the message has a text for each protocol
   * @param deduplicationId as given, or null
   */
  record Parts(
      String message,
      String subject,
      boolean structured,
      List<ContentAttribute> attributes,
      String group,
      @Nullable String deduplicationId) {}

  /** Under which id, and which sequence number if there is one, a message was published. */
  record Published(String messageId, Optional<String> sequenceNumber) {}

  private final WallClock clock;
  private final Deduplications deduplications;
  private final EncryptedMessages messages;

  OutgoingPublish(WallClock clock, Keyring keyring) {
    this.messages = keyring.messages();
    this.deduplications = new Deduplications(keyring);
    this.clock = clock;
  }

  /** The command that publishes a message to a topic. */
  Publish toTopic(Caller caller, TopicDefinition topic, Parts parts) {
    boolean fifo = isFifo(topic);
    TopicMessage.Builder message = message(caller, topic, parts);
    UUID id = new UUID(message.getIdHigh(), message.getIdLow());
    String deduplicationId =
        fifo ? FifoIds.deduplicationId(parts.deduplicationId(), parts.message()) : "";
    MessageId messageId = new MessageId(id.getMostSignificantBits(), id.getLeastSignificantBits());
    return new Publish(
        topic.topic(),
        messageId,
        parts.group(),
        fifo
            ? deduplications.of(isPerGroup(topic), parts.group(), deduplicationId, messageId)
            : null,
        messages.seal(message.setDeduplicationId(deduplicationId).build()),
        TopicCommand.NOT_MATCHED,
        List.of());
  }

  /** The command that publishes a message to one device or telephone. */
  Publish toEndpoint(
      Caller caller, TopicDefinition topic, String protocol, String endpoint, Parts parts) {
    TopicMessage message =
        message(caller, topic, parts)
            .setDirectProtocol(protocol)
            .setDirectEndpoint(endpoint)
            .build();
    return new Publish(
        topic.topic(),
        new MessageId(message.getIdHigh(), message.getIdLow()),
        groupOf(endpoint),
        null,
        messages.seal(message),
        TopicCommand.NOT_MATCHED,
        List.of());
  }

  /**
   * Recipients share a fair queue, which serves a flooded group last. Groups are not encrypted, so
   * this one has too few bits to tell the recipient.
   */
  private static String groupOf(String endpoint) {
    return Integer.toHexString(endpoint.hashCode() & 0xFFF);
  }

  TopicMessage.Builder message(Caller caller, TopicDefinition topic, Parts parts) {
    UUID id = RandomIds.next();
    Map<String, String> attributes = topic.attributes();
    String header = caller.traceHeader();
    String given = header != null && MessageChecks.isTraceHeader(header) ? header : "";
    TopicMessage.Builder message = TopicMessage.newBuilder();
    caller.trace().event().ifPresent(message::setEvent);
    return message
        .setIdHigh(id.getMostSignificantBits())
        .setIdLow(id.getLeastSignificantBits())
        .setTopicArn(Arn.of(topic.name()))
        .setSubject(parts.subject())
        // The JDK encodes a text twice as fast as Protobuf does.
        .setMessageBytes(ByteString.copyFromUtf8(parts.message()))
        .setStructured(parts.structured())
        .addAllAttributes(parts.attributes())
        .setPublishedMillis(clock.wallMillis())
        .setGroup(parts.group())
        .setSignatureVersion(
            "2".equals(attributes.get(TopicAttributeChecks.SIGNATURE_VERSION)) ? 2 : 1)
        .setTraceHeader(caller.trace().header(given, id))
        .setSenderId(caller.senderId())
        .setDisplayName(attributes.getOrDefault(TopicAttributeChecks.DISPLAY_NAME, ""));
  }

  /** What the publisher is told; of a message that repeats another, what was told of that. */
  static Published published(Publish command, boolean fifo, Reply reply) {
    return switch (reply) {
      case Reply.MessageAccepted accepted -> published(command.id(), fifo, accepted.number());
      case Reply.MessageRepeated repeated -> published(repeated.id(), fifo, repeated.number());
      default -> throw io.tern.node.api.Replies.unexpected(reply);
    };
  }

  private static Published published(MessageId id, boolean fifo, long number) {
    return new Published(
        new UUID(id.high(), id.low()).toString(),
        fifo ? Optional.of(Notice.sequenceNumber(number)) : Optional.empty());
  }

  static boolean isFifo(TopicDefinition topic) {
    return Arn.isFifo(topic.name().name());
  }

  static boolean deduplicatesByContent(TopicDefinition topic) {
    return "true".equals(topic.attributes().get(TopicAttributeChecks.CONTENT_BASED_DEDUPLICATION));
  }

  private static boolean isPerGroup(TopicDefinition topic) {
    return "MessageGroup"
        .equals(topic.attributes().get(TopicAttributeChecks.FIFO_THROUGHPUT_SCOPE));
  }
}
