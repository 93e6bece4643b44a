package io.tern.node.timerstore;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.tern.disk.ServiceCodec;
import io.tern.disk.UnreadableBytes;
import io.tern.state.Bytes;
import java.util.zip.CRC32;

/**
 * The codec of a store whose commands, changes and replies are Protobuf messages, and whose image
 * is a list of changes.
 */
public class MessageCodec<C extends MessageLite, E extends MessageLite, R extends MessageLite>
    implements ServiceCodec<C, E, R, E> {
  private final Parser<C> commands;
  private final Parser<E> changes;
  private final Parser<R> replies;

  protected MessageCodec(Parser<C> commands, Parser<E> changes, Parser<R> replies) {
    this.commands = commands;
    this.changes = changes;
    this.replies = replies;
  }

  @Override
  public Bytes encodeCommand(C command) {
    return Bytes.of(command.toByteArray());
  }

  @Override
  public C decodeCommand(Bytes bytes) {
    return parse(commands, bytes.array());
  }

  @Override
  public Bytes encodeReply(R reply) {
    return Bytes.of(reply.toByteArray());
  }

  @Override
  public R decodeReply(Bytes bytes) {
    return parse(replies, bytes.array());
  }

  @Override
  public Bytes encodeImage(E part) {
    return Bytes.of(part.toByteArray());
  }

  @Override
  public E decodeImage(Bytes bytes) {
    return parse(changes, bytes.array());
  }

  /** For a change without a map, whose bytes are the same everywhere. */
  public static long hash(MessageLite change) {
    CRC32 crc = new CRC32();
    crc.update(change.toByteArray());
    return crc.getValue();
  }

  /** Parses any message that a store holds. */
  public static <M> M parse(Parser<M> parser, byte[] bytes) {
    try {
      return parser.parseFrom(bytes);
    } catch (InvalidProtocolBufferException damaged) {
      throw new UnreadableBytes(
          "The data of a schedule, a rule, an alarm or a metric cannot be parsed.", damaged);
    }
  }
}
