package io.tern.node.queues;

import io.tern.disk.StoredContent;
import io.tern.disk.StoredMessage;
import io.tern.node.secrets.EncryptedMessages;
import io.tern.node.secrets.Keyring;
import io.tern.proto.content.MessageContent;
import io.tern.proto.content.MessageOrigin;
import io.tern.proto.content.NotificationContent;
import io.tern.state.Bytes;
import io.tern.state.crossing.Crossing.ParkedMessage;
import java.util.UUID;

/**
 * What a message's content becomes on its way to another queue; the rules cannot look into it. The
 * relay asks for each message it loads.
 */
final class CarriedContent {
  private final NotificationRendering rendering;
  private final Keyring keyring;
  private final EncryptedMessages messages;

  CarriedContent(NotificationRendering rendering, Keyring keyring) {
    this.rendering = rendering;
    this.keyring = keyring;
    this.messages = keyring.messages();
  }

  /**
   * A redriven message is a new one and gets an id of its own. A dead letter of a FIFO queue is
   * known there by its message id, so that the target takes it whatever it remembers.
   */
  Bytes of(ParkedMessage parked, StoredMessage stored) {
    return switch (stored.content()) {
      case StoredContent.Plain plain -> of(parked, stored.group(), plain.content());
      case StoredContent.Inline inline -> ofNotification(parked, inline.content());
      case StoredContent.Reference reference ->
          throw new IllegalStateException(
              "a parked notification without its message: " + reference);
    };
  }

  private Bytes of(ParkedMessage parked, String group, Bytes content) {
    return switch (parked.reason()) {
      case REDRIVE, SET_ASIDE -> {
        MessageContent message = messages.ofQueue(content);
        yield withNewId(message, message.getOrigin());
      }
      case DEAD_LETTER -> group.isEmpty() ? messages.again(content) : knownByItsId(content);
      case UNDELIVERED, REDELIVERY, RETURN -> messages.again(content);
    };
  }

  /** A redriven notification is a message like any other from then on; a redelivered one is not. */
  private Bytes ofNotification(ParkedMessage parked, Bytes inline) {
    return switch (parked.reason()) {
      case REDRIVE, SET_ASIDE -> {
        NotificationContent whole = messages.open(StoredNotifications.content(inline));
        yield withNewId(
            messages.ofQueue(rendering.plain(whole)),
            Origins.of(whole.getMessage(), whole.getSubscription()));
      }
      case UNDELIVERED -> {
        // After a redrive, its attempts begin again.
        NotificationContent letter =
            StoredNotifications.content(inline).toBuilder().clearProgress().build();
        yield keyring.seals() ? messages.seal(letter) : Bytes.of(letter.toByteArray());
      }
      case DEAD_LETTER, REDELIVERY, RETURN ->
          keyring.seals() ? messages.seal(StoredNotifications.content(inline)) : inline;
    };
  }

  private Bytes withNewId(MessageContent message, MessageOrigin origin) {
    MessageContent.Builder next = message.toBuilder();
    next.setOrigin(Origins.redriven(origin, Origins.id(message)));
    UUID id = UUID.randomUUID();
    return messages.seal(
        next.setIdHigh(id.getMostSignificantBits())
            .setIdLow(id.getLeastSignificantBits())
            .clearFirstSentMillis()
            .build());
  }

  private Bytes knownByItsId(Bytes content) {
    MessageContent message = messages.ofQueue(content);
    if (message.getDeduplicationId().isEmpty()) {
      return messages.again(content);
    }
    UUID id = new UUID(message.getIdHigh(), message.getIdLow());
    return messages.seal(message.toBuilder().setDeduplicationId(id.toString()).build());
  }
}
