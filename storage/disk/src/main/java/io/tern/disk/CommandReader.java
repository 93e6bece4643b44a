package io.tern.disk;

import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;
import static com.google.protobuf.WireFormat.WIRETYPE_VARINT;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import io.tern.proto.log.DeleteMessage;
import io.tern.proto.log.LogEntry;
import io.tern.proto.log.LoggedCommand;
import io.tern.proto.log.ReceiveMessages;
import io.tern.proto.log.SendMessage;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.EntryTime;
import io.tern.state.QueueId;
import io.tern.state.queue.Deduplication;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads one entry or command for {@link CommandCodec}. Sends, receives and deletes are read field
 * by field, without Protobuf's builders. Any other command, or one with a field that is not listed
 * here, goes to {@link CommandProtoCodec}.
 */
final class CommandReader {
  private static final int TYPE_BITS = 3;

  private final ByteString source;
  private final CodedInputStream in;

  CommandReader(ByteString source) {
    this.source = source;
    this.in = source.newCodedInput();
  }

  Entry entry() throws IOException {
    long queueMillis = 0;
    long wallMillis = 0;
    List<Command> commands = new ArrayList<>();
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      switch (tag) {
        case LogEntry.QUEUE_MILLIS_FIELD_NUMBER << TYPE_BITS | WIRETYPE_VARINT ->
            queueMillis = in.readInt64();
        case LogEntry.WALL_MILLIS_FIELD_NUMBER << TYPE_BITS | WIRETYPE_VARINT ->
            wallMillis = in.readInt64();
        case LogEntry.CATALOGUE_INDEX_FIELD_NUMBER << TYPE_BITS | WIRETYPE_VARINT ->
            in.skipField(tag);
        case LogEntry.COMMANDS_FIELD_NUMBER << TYPE_BITS | WIRETYPE_LENGTH_DELIMITED ->
            commands.add(command(in.readRawVarint32()));
        default -> throw Known.refusal("LogEntry", Set.of(WireFormat.getTagFieldNumber(tag)));
      }
    }

    return new Entry(new EntryTime(queueMillis, wallMillis), commands);
  }

  /** Reads the command in the next so many bytes. */
  Command command(int bytes) throws IOException {
    int start = in.getTotalBytesRead();
    if (bytes > source.size() - start) {
      throw new InvalidProtocolBufferException("The entry ends in the middle of a command.");
    }
    int outerLimit = in.pushLimit(bytes);
    Command command = frequentCommand();
    if (command == null) {
      in.skipRawBytes(in.getBytesUntilLimit());
      CodedInputStream whole = source.substring(start, start + bytes).newCodedInput();
      // The content of a message is then copied once, from the entry into its own array.
      whole.enableAliasing(true);
      command = CommandProtoCodec.command(LoggedCommand.parseFrom(whole));
    }
    in.popLimit(outerLimit);
    return command;
  }

  private @Nullable Command frequentCommand() throws IOException {
    int tag = in.readTag();
    if (WireFormat.getTagWireType(tag) != WIRETYPE_LENGTH_DELIMITED
        || in.readRawVarint32() != in.getBytesUntilLimit()) {
      return null;
    }
    return switch (WireFormat.getTagFieldNumber(tag)) {
      case LoggedCommand.SEND_MESSAGE_FIELD_NUMBER -> send();
      case LoggedCommand.RECEIVE_MESSAGES_FIELD_NUMBER -> receive();
      case LoggedCommand.DELETE_MESSAGE_FIELD_NUMBER -> delete();
      default -> null;
    };
  }

  private @Nullable Command send() throws IOException {
    long queue = 0;
    long delayMillis = 0;
    Bytes content = Bytes.EMPTY;
    String group = "";
    Deduplication deduplication = null;
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      switch (tag) {
        case SendMessage.QUEUE_FIELD_NUMBER << TYPE_BITS | WIRETYPE_VARINT ->
            queue = in.readInt64();
        case SendMessage.DELAY_MILLIS_FIELD_NUMBER << TYPE_BITS | WIRETYPE_VARINT ->
            delayMillis = in.readSInt64();
        case SendMessage.CONTENT_FIELD_NUMBER << TYPE_BITS | WIRETYPE_LENGTH_DELIMITED ->
            content = Bytes.of(in.readByteArray());
        case SendMessage.GROUP_FIELD_NUMBER << TYPE_BITS | WIRETYPE_LENGTH_DELIMITED ->
            group = in.readStringRequireUtf8();
        case SendMessage.DEDUPLICATION_FIELD_NUMBER << TYPE_BITS | WIRETYPE_LENGTH_DELIMITED ->
            deduplication =
                TopicCodec.deduplication(
                    in.readMessage(
                        io.tern.proto.log.Deduplication.parser(),
                        ExtensionRegistryLite.getEmptyRegistry()));
        default -> {
          return null;
        }
      }
    }
    return new Command.SendMessage(new QueueId(queue), delayMillis, group, deduplication, content);
  }

  private @Nullable Command receive() throws IOException {
    long queue = 0;
    int maxMessages = 0;
    long visibilityMillis = 0;
    String attemptId = "";
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      switch (tag) {
        case ReceiveMessages.QUEUE_FIELD_NUMBER << TYPE_BITS | WIRETYPE_VARINT ->
            queue = in.readInt64();
        case ReceiveMessages.MAX_MESSAGES_FIELD_NUMBER << TYPE_BITS | WIRETYPE_VARINT ->
            maxMessages = in.readInt32();
        case ReceiveMessages.VISIBILITY_MILLIS_FIELD_NUMBER << TYPE_BITS | WIRETYPE_VARINT ->
            visibilityMillis = in.readSInt64();
        case ReceiveMessages.ATTEMPT_ID_FIELD_NUMBER << TYPE_BITS | WIRETYPE_LENGTH_DELIMITED ->
            attemptId = in.readStringRequireUtf8();
        default -> {
          return null;
        }
      }
    }
    return new Command.ReceiveMessages(
        new QueueId(queue), maxMessages, visibilityMillis, attemptId);
  }

  private @Nullable Command delete() throws IOException {
    long queue = 0;
    long number = 0;
    int receiveCount = 0;
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      switch (tag) {
        case DeleteMessage.QUEUE_FIELD_NUMBER << TYPE_BITS | WIRETYPE_VARINT ->
            queue = in.readInt64();
        case DeleteMessage.NUMBER_FIELD_NUMBER << TYPE_BITS | WIRETYPE_VARINT ->
            number = in.readInt64();
        case DeleteMessage.RECEIVE_COUNT_FIELD_NUMBER << TYPE_BITS | WIRETYPE_VARINT ->
            receiveCount = in.readInt32();
        default -> {
          return null;
        }
      }
    }
    return new Command.DeleteMessage(new QueueId(queue), number, receiveCount);
  }
}
