package io.tern.node.sqs;

import static io.tern.node.api.Replies.unexpected;

import com.google.protobuf.UnsafeByteOperations;
import io.tern.node.api.Caller;
import io.tern.node.api.MessageChecks;
import io.tern.node.api.RequiredParameters;
import io.tern.node.config.RandomIds;
import io.tern.node.metrics.ResourceSamples;
import io.tern.node.queues.Deduplications;
import io.tern.node.queues.SqsMetrics;
import io.tern.node.secrets.EncryptedMessages;
import io.tern.node.secrets.Keyring;
import io.tern.proto.content.MessageContent;
import io.tern.proto.sqs.MessageAttributeValue;
import io.tern.proto.sqs.SendMessageRequest;
import io.tern.protocols.MessageDigests;
import io.tern.state.Command;
import io.tern.state.MessageId;
import io.tern.state.Reply;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.QueuePart;
import io.tern.state.queue.Deduplication;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Makes checked messages ready for the log: identity, digests and encoding are given here. */
public final class NewMessages {

  /** What a caller said of one message; null where he said nothing. */
  record Parts(
      String body,
      @Nullable Integer delaySeconds,
      Map<String, MessageAttributeValue> attributes,
      Map<String, MessageAttributeValue> systemAttributes,
      @Nullable String groupId,
      @Nullable String deduplicationId) {

    static Parts of(SendMessageRequest request) {
      return new Parts(
          request.getMessageBody(),
          request.hasDelaySeconds() ? (Integer) request.getDelaySeconds() : null,
          request.getMessageAttributesCount() == 0
              ? Collections.emptyMap()
              : request.getMessageAttributesMap(),
          request.getMessageSystemAttributesCount() == 0
              ? Collections.emptyMap()
              : request.getMessageSystemAttributesMap(),
          request.hasMessageGroupId() ? request.getMessageGroupId() : null,
          request.hasMessageDeduplicationId() ? request.getMessageDeduplicationId() : null);
    }

    long sizeBytes(byte[] bodyUtf8) {
      return bodyUtf8.length + (attributes.isEmpty() ? 0 : MessageChecks.sizeBytes("", attributes));
    }

    String group() {
      return groupId == null ? "" : groupId;
    }
  }

  /** A message about to be stored. */
  record Message(
      UUID id,
      boolean fifo,
      String bodyMd5,
      Optional<String> attributesMd5,
      Optional<String> systemAttributesMd5,
      long sizeBytes,
      Command.SendMessage command) {

    int contentBytes() {
      return command.content().size();
    }

    /** What the sender is told of it; of one that repeats another, what was told of that. */
    Sent sent(Reply reply) {
      return switch (reply) {
        case Reply.MessageAccepted accepted -> sent(id, accepted.number());
        case Reply.MessageRepeated repeated ->
            sent(new UUID(repeated.id().high(), repeated.id().low()), repeated.number());
        default -> throw unexpected(reply);
      };
    }

    private Sent sent(UUID told, long number) {
      return new Sent(
          told.toString(), fifo ? Optional.of(sequenceNumber(number)) : Optional.empty());
    }
  }

  /** Under which id, and which sequence number if there is one, the message is stored. */
  record Sent(String messageId, Optional<String> sequenceNumber) {}

  private static final String ZEROS = "0".repeat(20);

  private final MessageDigests digests;
  private final Deduplications deduplications;
  private final EncryptedMessages messages;
  private final ResourceSamples samples;

  public NewMessages(MessageDigests digests, Keyring keyring, ResourceSamples samples) {
    this.samples = samples;
    this.messages = keyring.messages();
    this.deduplications = new Deduplications(keyring);
    this.digests = digests;
  }

  /** Reads the reply to a client's message, and counts its size if it was stored. */
  Sent sent(Message message, Reply reply) {
    if (reply instanceof Reply.MessageAccepted) {
      samples.add(
          SqsMetrics.SENT_SIZE,
          message.command().queue().whole().number(),
          (double) message.sizeBytes());
    }
    return message.sent(reply);
  }

  /** The number as FIFO queues tell it: as long as any other, so that texts compare like it. */
  static String sequenceNumber(long number) {
    String digits = Long.toString(number);
    return ZEROS.substring(digits.length()).concat(digits);
  }

  /**
   * Checks and encodes a message.
   *
   * @param turn the part that takes the messages of this call, unless their groups say which
   * @throws io.tern.protocols.TernException the error of this message
   */
  Message message(
      Caller caller, QueueDefinition queue, QueuePart turn, Parts parts, SendChecks.Way way) {
    byte[] utf8 = SendChecks.check(queue, parts, way);
    String trace = MessageChecks.traceHeader(parts.systemAttributes());
    String header = caller.traceHeader();
    if (trace.isEmpty() && header != null && MessageChecks.isTraceHeader(header)) {
      trace = header;
    }
    UUID id = RandomIds.next();
    MessageContent.Builder content =
        MessageContent.newBuilder()
            .setSenderId(caller.senderId())
            .setTraceHeader(caller.trace().header(trace, id));
    caller.trace().event().ifPresent(event -> content.getOriginBuilder().setEvent(event));
    return encoded(queue, turn, parts, utf8, id, content);
  }

  /** The same for a service that puts the message into the log itself. */
  public Command.SendMessage command(
      Caller caller, QueueDefinition queue, QueuePart turn, SendMessageRequest request) {
    RequiredParameters.check(request);
    return message(caller, queue, turn, Parts.of(request), SendChecks.Way.ALONE).command();
  }

  /** The same for a message that a link has pulled, which keeps its id, sender and time. */
  Command.SendMessage pulled(QueueDefinition queue, QueuePart turn, LinkedQueues.Pulled pulled) {
    Parts parts = BatchApi.parts(pulled.entry());
    // A topic may have delivered reserved names. They get all other checks under a stand-in name.
    var checked = pulled.entry().toBuilder().clearMessageAttributes();
    parts
        .attributes()
        .forEach((name, value) ->
            checked.putMessageAttributes(
                MessageChecks.isReservedName(name) ? name.replaceFirst("\\.", "-") : name, value));
    byte[] utf8 = SendChecks.check(queue, BatchApi.parts(checked.build()), SendChecks.Way.ALONE);
    MessageContent.Builder content =
        MessageContent.newBuilder()
            .setSenderId(pulled.senderId())
            .setTraceHeader(MessageChecks.traceHeader(parts.systemAttributes()))
            .setFirstSentMillis(pulled.sentMillis());
    return encoded(queue, turn, parts, utf8, pulled.id(), content).command();
  }

  /**
   * @param content says where the message comes from; the rest is added to it
   */
  private Message encoded(
      QueueDefinition queue,
      QueuePart turn,
      Parts parts,
      byte[] utf8,
      UUID id,
      MessageContent.Builder content) {
    boolean fifo = QueueAttributeViews.isFifo(queue);
    String md5 = digests.ofBody(utf8);
    String deduplicationId = fifo ? deduplicationId(parts, utf8) : "";
    content
        .setIdHigh(id.getMostSignificantBits())
        .setIdLow(id.getLeastSignificantBits())
        .setBodyUtf8(UnsafeByteOperations.unsafeWrap(utf8))
        .setBodyMd5(md5)
        .setDeduplicationId(deduplicationId);
    if (!parts.attributes().isEmpty()) {
      MessageContents.addAttributes(content, new TreeMap<>(parts.attributes()));
    }
    return new Message(
        id,
        fifo,
        md5,
        digests.ofAttributes(parts.attributes()),
        digests.ofAttributes(parts.systemAttributes()),
        parts.sizeBytes(utf8),
        new Command.SendMessage(
            fifo ? queue.partOfGroup(parts.group()).queue() : turn.queue(),
            delayMillis(fifo, parts.delaySeconds()),
            parts.group(),
            fifo ? deduplication(queue, parts.group(), deduplicationId, id) : null,
            messages.seal(content.build())));
  }

  private String deduplicationId(Parts parts, byte[] body) {
    return parts.deduplicationId() == null
        ? deduplications.idOfBody(body)
        : parts.deduplicationId();
  }

  private Deduplication deduplication(
      QueueDefinition queue, String group, String deduplicationId, UUID id) {
    return deduplications.of(
        QueueAttributeViews.deduplicatesPerGroup(queue),
        group,
        deduplicationId,
        new MessageId(id.getMostSignificantBits(), id.getLeastSignificantBits()));
  }

  /** A FIFO queue takes no delay but its own; a message cannot even ask for none. */
  private static long delayMillis(boolean fifo, @Nullable Integer seconds) {
    return fifo || seconds == null ? Command.QUEUE_DEFAULT : 1_000L * seconds;
  }
}
