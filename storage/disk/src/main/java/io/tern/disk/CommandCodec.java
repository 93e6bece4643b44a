package io.tern.disk;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.tern.proto.log.LogEntry;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.EntryTime;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Log entries and commands to and from bytes. The batcher encodes, a follower's replica decodes,
 * the peer calls carry single commands. The schema is internal/log.proto.
 */
public final class CommandCodec {

  /** An entry as it goes into the log. */
  public static byte[] encode(Entry entry) {
    LogEntry.Builder words =
        LogEntry.newBuilder()
            .setQueueMillis(entry.time().queueMillis())
            .setWallMillis(entry.time().wallMillis());
    for (Command command : entry.commands()) {
      words.addCommands(CommandProtoCodec.words(command));
    }
    return words.build().toByteArray();
  }

  /**
   * The same entry from the {@link #message}s of its commands.
   *
   * @param catalogueIndex the index of the catalogue that its leader knew; 0 writes none
   */
  public static byte[] encode(
      EntryTime time, long catalogueIndex, List<EncodedCommand> encodedCommands) {
    LogEntry head =
        LogEntry.newBuilder()
            .setQueueMillis(time.queueMillis())
            .setWallMillis(time.wallMillis())
            .setCatalogueIndex(catalogueIndex)
            .build();
    int bytes = head.getSerializedSize();
    for (EncodedCommand command : encodedCommands) {
      bytes += entryBytes(command.bytes());
    }
    byte[] entry = new byte[bytes];
    CodedOutputStream out = CodedOutputStream.newInstance(entry);
    try {
      head.writeTo(out);
      for (EncodedCommand command : encodedCommands) {
        out.writeTag(LogEntry.COMMANDS_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        out.writeUInt32NoTag(command.bytes());
        command.writeTo(out);
      }
      out.checkNoSpaceLeft();
    } catch (IOException e) {
      throw new IllegalStateException("An array of the exact size did not hold the entry.", e);
    }
    return entry;
  }

  /** What a command of so many encoded bytes adds to its entry. */
  public static int entryBytes(int commandBytes) {
    return CodedOutputStream.computeTagSize(LogEntry.COMMANDS_FIELD_NUMBER)
        + CodedOutputStream.computeUInt32SizeNoTag(commandBytes)
        + commandBytes;
  }

  /** Reads an entry; throws {@link UnreadableBytes}. */
  public static Entry decodeEntry(byte[] bytes) {
    return decodeEntry(UnsafeByteOperations.unsafeWrap(bytes));
  }

  /** Reads an entry from what remains of the buffer, whose position does not move. */
  public static Entry decodeEntry(ByteBuffer bytes) {
    return decodeEntry(UnsafeByteOperations.unsafeWrap(bytes.duplicate()));
  }

  /** The same from a byte string. */
  public static Entry decodeEntry(ByteString bytes) {
    try {
      return new CommandReader(bytes).entry();
    } catch (IOException e) {
      throw new UnreadableBytes("A log entry of " + bytes.size() + " bytes is damaged.", e);
    }
  }

  /** The index of the catalogue in an entry that can be decoded; 0 if it has none. */
  public static long catalogueIndex(byte[] entry) {
    CodedInputStream in = CodedInputStream.newInstance(entry);
    try {
      for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
        if (WireFormat.getTagFieldNumber(tag) == LogEntry.CATALOGUE_INDEX_FIELD_NUMBER) {
          return in.readInt64();
        }
        var _ = in.skipField(tag);
      }
      return 0;
    } catch (IOException e) {
      throw new UnreadableBytes("A log entry of " + entry.length + " bytes is damaged.", e);
    }
  }

  /** One command as a part of an entry. Its content is copied only when the entry is encoded. */
  public static EncodedCommand message(Command command) {
    return EncodedCommand.of(command);
  }

  /** One command for a peer call. */
  public static byte[] encode(Command command) {
    EncodedCommand encoded = EncodedCommand.of(command);
    byte[] bytes = new byte[encoded.bytes()];
    try {
      encoded.writeTo(CodedOutputStream.newInstance(bytes));
    } catch (IOException e) {
      throw new IllegalStateException("An array of the exact size did not hold the command.", e);
    }
    return bytes;
  }

  /** Reads one command; throws {@link UnreadableBytes}. */
  public static Command decodeCommand(byte[] bytes) {
    return decodeCommand(UnsafeByteOperations.unsafeWrap(bytes));
  }

  /** The same from a part of a peer call. */
  public static Command decodeCommand(ByteString bytes) {
    try {
      return new CommandReader(bytes).command(bytes.size());
    } catch (IOException e) {
      throw new UnreadableBytes("A command of " + bytes.size() + " bytes is damaged.", e);
    }
  }

  private CommandCodec() {}
}
