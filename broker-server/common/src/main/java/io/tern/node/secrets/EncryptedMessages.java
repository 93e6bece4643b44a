package io.tern.node.secrets;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.tern.proto.content.MessageContent;
import io.tern.proto.content.NotificationContent;
import io.tern.proto.content.TopicMessage;
import io.tern.state.Bytes;
import java.io.IOException;
import java.util.function.IntSupplier;

/**
 * Messages to and from the form in which they are stored. A sealed one has one field, with all the
 * others in it, so rules and disk carry it like any other. One that was stored plain opens too.
 */
public final class EncryptedMessages {
  /** The tag of the field {@code sealed}, in both kinds of messages. Plain ones begin with ids. */
  private static final byte[] TAG = {(byte) 0x8A, 0x01};

  private static final byte[] OF_QUEUE = {'q'};
  private static final byte[] OF_TOPIC = {'t'};

  private final ValueCipher values;
  private final IntSupplier generation;

  EncryptedMessages(ValueCipher values, IntSupplier generation) {
    this.values = values;
    this.generation = generation;
  }

  public Bytes seal(MessageContent message) {
    return sealed(OF_QUEUE, message.toByteArray());
  }

  public Bytes seal(TopicMessage message) {
    return sealed(OF_TOPIC, message.toByteArray());
  }

  /** Of a notification that carries its message; the rest of it is for the disk to read. */
  public Bytes seal(NotificationContent notification) {
    int now = generation.getAsInt();
    if (now == 0 || !notification.getMessage().getSealed().isEmpty()) {
      return Bytes.of(notification.toByteArray());
    }
    byte[] value = values.seal(now, OF_TOPIC, notification.getMessage().toByteArray(), 0);
    return Bytes.of(
        notification.toBuilder()
            .setMessage(TopicMessage.newBuilder().setSealed(UnsafeByteOperations.unsafeWrap(value)))
            .build()
            .toByteArray());
  }

  /** A queue's message that is stored once more: sealed now, if it was not. */
  public Bytes again(Bytes stored) {
    return isSealed(stored.array()) ? stored : sealed(OF_QUEUE, stored.array());
  }

  public MessageContent ofQueue(Bytes stored) {
    return parse(MessageContent.parser(), opened(OF_QUEUE, stored.array()));
  }

  public TopicMessage ofTopic(Bytes stored) {
    return parse(TopicMessage.parser(), opened(OF_TOPIC, stored.array()));
  }

  /** The notification with its message readable. */
  public NotificationContent open(NotificationContent stored) {
    ByteString value = stored.getMessage().getSealed();
    return value.isEmpty()
        ? stored
        : stored.toBuilder()
            .setMessage(parse(TopicMessage.parser(), values.open(OF_TOPIC, value.toByteArray(), 0)))
            .build();
  }

  /** The field is written by hand, which saves a copy of every message. */
  private Bytes sealed(byte[] place, byte[] plain) {
    int now = generation.getAsInt();
    if (now == 0) {
      return Bytes.of(plain);
    }
    int valueBytes = plain.length + ValueCipher.EXTRA_BYTES;
    byte[] field =
        values.seal(
            now, place, plain, TAG.length + CodedOutputStream.computeUInt32SizeNoTag(valueBytes));
    try {
      CodedOutputStream head = CodedOutputStream.newInstance(field);
      head.writeRawBytes(TAG);
      head.writeUInt32NoTag(valueBytes);
    } catch (IOException impossible) {
      throw new IllegalStateException("the encrypted message does not fit its buffer", impossible);
    }
    return Bytes.of(field);
  }

  private byte[] opened(byte[] place, byte[] stored) {
    if (!isSealed(stored)) {
      return stored;
    }
    int endOfLength = TAG.length;
    while (endOfLength < stored.length && stored[endOfLength] < 0) {
      endOfLength++;
    }
    return values.open(place, stored, endOfLength + 1);
  }

  private static boolean isSealed(byte[] stored) {
    return stored.length > TAG.length && stored[0] == TAG[0] && stored[1] == TAG[1];
  }

  private static <T> T parse(Parser<T> parser, byte[] plain) {
    try {
      return parser.parseFrom(plain);
    } catch (InvalidProtocolBufferException damaged) {
      throw new IllegalStateException("a stored message is damaged", damaged);
    }
  }
}
