package io.tern.disk;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.tern.state.Bytes;
import java.util.zip.CRC32;

/** The codec of a service whose commands, replies and image parts are Protobuf messages. */
public class MessageCodec<C extends MessageLite, E, R extends MessageLite, I extends MessageLite>
    implements ServiceCodec<C, E, R, I> {
  private final Parser<C> commands;
  private final Parser<I> parts;
  private final Parser<R> replies;

  protected MessageCodec(Parser<C> commands, Parser<R> replies, Parser<I> parts) {
    this.commands = commands;
    this.parts = parts;
    this.replies = replies;
  }

  @Override
  public Bytes encodeCommand(C command) {
    return Bytes.of(command.toByteArray());
  }

  @Override
  public C decodeCommand(Bytes bytes) {
    return decode(commands, bytes);
  }

  @Override
  public Bytes encodeReply(R reply) {
    return Bytes.of(reply.toByteArray());
  }

  @Override
  public R decodeReply(Bytes bytes) {
    return decode(replies, bytes);
  }

  @Override
  public Bytes encodeImage(I part) {
    return Bytes.of(part.toByteArray());
  }

  @Override
  public I decodeImage(Bytes bytes) {
    return decode(parts, bytes);
  }

  /** A service overrides this if it needs other settings of the parser. */
  protected <M> M decode(Parser<M> parser, Bytes bytes) {
    return parse(parser, bytes.array());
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
      throw new UnreadableBytes("The data of a service cannot be parsed.", damaged);
    }
  }
}
