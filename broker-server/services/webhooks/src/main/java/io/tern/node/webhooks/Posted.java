package io.tern.node.webhooks;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import io.tern.proto.events.PutEventsRequest;
import io.tern.proto.sns.PublishRequest;
import io.tern.proto.sqs.SendMessageRequest;
import io.tern.proto.webhooks.WebhookSettings;
import io.tern.protocols.TernException;
import io.tern.protocols.WireRequest;
import io.tern.protocols.signature.Sha256;
import io.tern.state.limits.ErrorCode;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One message that a request to a webhook makes.
 *
 * @param group for a FIFO target
 * @param event null for the raw format
 * @param identity equal for a repetition of the same event; empty if that cannot be recognized
 */
record Posted(
    String body,
    Map<String, String> attributes,
    String group,
    @Nullable BucketEvent event,
    String identity) {
  private static final String TEXT = "String";

  /**
   * The messages of a request, in their order.
   *
   * @throws TernException if the body is not what the webhook's format needs
   */
  static List<Posted> of(WebhookDefinition webhook, WireRequest request, Instant now) {
    boolean isRaw = webhook.settings().getFormat() == WebhookSettings.Format.RAW;
    String body =
        text(request.body(), isRaw ? WebhookLimits.BODY_BYTES : WebhookLimits.EVENT_BODY_BYTES);
    Map<String, String> attributes = new LinkedHashMap<>();
    for (String header : webhook.settings().getHeadersList()) {
      String value = request.header(header.toLowerCase(Locale.ROOT));
      if (!value.isEmpty()) {
        attributes.put(header, value);
      }
    }
    WebhookName name = webhook.name();
    if (isRaw) {
      String key = request.header("idempotency-key");
      String identity = key.isEmpty() ? "" : digest(name.arn(), key);
      return List.of(new Posted(body, attributes, name.name(), null, identity));
    }
    return BucketEvent.parse(body, now).stream()
        .map(event ->
            new Posted(
                event.toJson(webhook.target().region(), name.account(), name.name()),
                attributes,
                digest(event.bucket(), event.object().key()),
                event,
                identity(name, event)))
        .toList();
  }

  private static String identity(WebhookName webhook, BucketEvent event) {
    BucketEvent.Item object = event.object();
    return object.sequencer().isEmpty()
        ? ""
        : digest(
            webhook.arn(),
            event.bucket(),
            event.name(),
            object.sequencer(),
            object.eTag(),
            object.versionId(),
            object.key());
  }

  private static String text(byte[] body, int mostBytes) {
    if (body.length > mostBytes) {
      throw new TernException(
          ErrorCode.REQUEST_ENTITY_TOO_LARGE,
          "The body has %d bytes; a webhook accepts at most %d.".formatted(body.length, mostBytes));
    }
    if (body.length == 0) {
      throw WebhookError.INVALID_BODY.with("The body is empty.");
    }
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(body)).toString();
    } catch (CharacterCodingException binary) {
      throw WebhookError.INVALID_BODY.with(
          "The body is not UTF-8 text. Encode binary data, and do not compress it.");
    }
  }

  /** Fits the rules for group and deduplication ids, whatever the parts are. */
  private static String digest(String... parts) {
    return Sha256.digest(String.join("\n", parts).getBytes(UTF_8));
  }

  /**
   * The SendMessage, Publish or PutEvents that delivers it.
   *
   * @param otherIdentity for a FIFO target if it has none; empty to leave that to the target
   */
  Message request(Target target, Supplier<String> otherIdentity) {
    String id = !target.isFifo() ? "" : identity.isEmpty() ? otherIdentity.get() : identity;
    return switch (target) {
      case Target.Queue queue -> send(queue, id);
      case Target.Topic topic -> publish(topic, id);
      case Target.Bus bus ->
          PutEventsRequest.newBuilder()
              .addEntries(Objects.requireNonNull(event).toEntry(bus.arn()))
              .build();
    };
  }

  private SendMessageRequest send(Target.Queue queue, String deduplicationId) {
    SendMessageRequest.Builder request =
        SendMessageRequest.newBuilder()
            .setQueueUrl("/" + queue.name().account() + "/" + queue.name().name())
            .setMessageBody(body);
    attributes.forEach((name, value) ->
        request.putMessageAttributes(
            name,
            io.tern.proto.sqs.MessageAttributeValue.newBuilder()
                .setDataType(TEXT)
                .setStringValue(value)
                .build()));
    if (queue.isFifo()) {
      request.setMessageGroupId(group);
    }
    if (!deduplicationId.isEmpty()) {
      request.setMessageDeduplicationId(deduplicationId);
    }
    return request.build();
  }

  private PublishRequest publish(Target.Topic topic, String deduplicationId) {
    PublishRequest.Builder request =
        PublishRequest.newBuilder().setTopicArn(topic.arn()).setMessage(body);
    attributes.forEach((name, value) ->
        request.putMessageAttributes(
            name,
            io.tern.proto.sns.MessageAttributeValue.newBuilder()
                .setDataType(TEXT)
                .setStringValue(value)
                .build()));
    if (topic.isFifo()) {
      request.setMessageGroupId(group);
    }
    if (!deduplicationId.isEmpty()) {
      request.setMessageDeduplicationId(deduplicationId);
    }
    return request.build();
  }
}
