package io.tern.node.queues;

import com.google.protobuf.InvalidProtocolBufferException;
import io.tern.disk.NotificationCodec;
import io.tern.proto.content.NotificationContent;
import io.tern.proto.content.TopicMessage;
import io.tern.state.Bytes;
import io.tern.state.topic.Notification;

/** Stored notifications and bodies as words; what rows hold was written by this cluster. */
public final class StoredNotifications {
  private StoredNotifications() {}

  /** A notification that carries its message. */
  public static NotificationContent content(Bytes inline) {
    try {
      return NotificationContent.parseFrom(inline.array());
    } catch (InvalidProtocolBufferException damaged) {
      throw new IllegalStateException("a stored notification is damaged", damaged);
    }
  }

  /** A notification with the message that it refers to. */
  public static NotificationContent content(Notification notification, TopicMessage message) {
    return NotificationCodec.content(notification).setMessage(message).build();
  }
}
