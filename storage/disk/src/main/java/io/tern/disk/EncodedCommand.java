package io.tern.disk;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import io.tern.proto.log.LoggedCommand;
import io.tern.state.Command;
import java.io.IOException;

/** A command as a {@link LoggedCommand}. Its content is copied only when it is written. */
public final class EncodedCommand {
  private static final int WHOLE = 0;

  /** The field of {@link LoggedCommand} that holds the message, or {@link #WHOLE}. */
  private final int field;

  private final MessageLite message;
  private final int bytes;

  private EncodedCommand(int field, MessageLite message) {
    this.field = field;
    this.message = message;
    this.bytes =
        field == WHOLE
            ? message.getSerializedSize()
            : CodedOutputStream.computeMessageSize(field, message);
  }

  /** The most frequent commands skip the envelope, whose builder has a field for every command. */
  static EncodedCommand of(Command command) {
    if (command instanceof Command.SendMessage send) {
      return new EncodedCommand(
          LoggedCommand.SEND_MESSAGE_FIELD_NUMBER, PartitionCommandCodec.words(send));
    }
    if (command instanceof Command.ReceiveMessages receive) {
      return new EncodedCommand(
          LoggedCommand.RECEIVE_MESSAGES_FIELD_NUMBER, PartitionCommandCodec.words(receive));
    }
    if (command instanceof Command.DeleteMessage delete) {
      return new EncodedCommand(
          LoggedCommand.DELETE_MESSAGE_FIELD_NUMBER, PartitionCommandCodec.words(delete));
    }
    return new EncodedCommand(WHOLE, CommandProtoCodec.words(command));
  }

  public int bytes() {
    return bytes;
  }

  void writeTo(CodedOutputStream out) throws IOException {
    if (field == WHOLE) {
      message.writeTo(out);
    } else {
      out.writeMessage(field, message);
    }
  }
}
