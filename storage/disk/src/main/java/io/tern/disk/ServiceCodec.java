package io.tern.disk;

import io.tern.proto.log.SendMessage;
import io.tern.state.Bytes;
import io.tern.state.Command;

/**
 * How a service's types become bytes and rows. It must be deterministic and thread-safe, and every
 * later version must decode what it encodes. A decoder throws on bytes that it does not understand.
 *
 * <p>An undecodable command is rejected, so a new command or field needs a new level of logic:
 * otherwise an older replica would reject what a newer one accepts.
 */
public interface ServiceCodec<C, E, R, I> {

  Bytes encodeCommand(C command);

  C decodeCommand(Bytes bytes);

  Bytes encodeReply(R reply);

  R decodeReply(Bytes bytes);

  Bytes encodeImage(I part);

  I decodeImage(Bytes bytes);

  /** Writes the rows of a change; they are stored atomically with the rest of its log entry. */
  default void writeRows(E change, ServiceRows.Writer rows) {}

  /**
   * Whether the command only reads or frees space. Others are refused when memory or disks are
   * full.
   */
  default boolean onlyFreesSpace(C command) {
    return false;
  }

  /** Whether the command may append to segments. Those are refused at the quota for streams. */
  default boolean appendsToSegments(C command) {
    return false;
  }

  /** For a command that carries a message for a queue. */
  static SendMessage encodeMessage(Command.SendMessage message) {
    return PartitionCommandCodec.words(message);
  }

  static Command.SendMessage decodeMessage(SendMessage message) {
    return PartitionCommandCodec.send(message);
  }
}
