package io.tern.node.queues;

import io.tern.proto.content.MessageContent;
import io.tern.proto.content.MessageOrigin;
import io.tern.proto.content.TopicMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Links a queue's message to the ID that Publish or PutEvents returned, and to its IDs before
 * redrives.
 */
public final class Origins {
  private static final int FORMER_IDS = 4;

  private Origins() {}

  public static String id(MessageContent message) {
    return new UUID(message.getIdHigh(), message.getIdLow()).toString();
  }

  /** The origin of one subscription's copy of a published message. */
  public static MessageOrigin of(TopicMessage message, long subscription) {
    MessageOrigin.Builder origin = MessageOrigin.newBuilder();
    if (message.hasEvent()) {
      origin.setEvent(message.getEvent());
    }
    return origin
        .setPublishedId(new UUID(message.getIdHigh(), message.getIdLow()).toString())
        .setTopicArn(message.getTopicArn())
        .setSubscription(subscription)
        .build();
  }

  /** Whether the message was once known by this ID, which must be in lower case. */
  public static boolean includes(MessageOrigin origin, String id) {
    return origin.getPublishedId().equals(id)
        || origin.getFormerIdsList().contains(id)
        || origin.getEvent().getIdsList().contains(id);
  }

  /** The origin of a message that gives up this ID in a redrive. */
  static MessageOrigin redriven(MessageOrigin origin, String id) {
    List<String> ids = new ArrayList<>(origin.getFormerIdsList());
    ids.add(id);
    if (ids.size() > FORMER_IDS) {
      ids.remove(1);
    }
    return origin.toBuilder().clearFormerIds().addAllFormerIds(ids).build();
  }
}
