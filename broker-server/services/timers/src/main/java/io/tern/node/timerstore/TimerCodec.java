package io.tern.node.timerstore;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.tern.disk.ServiceCodec;
import io.tern.disk.ServiceRows;
import io.tern.disk.UnreadableBytes;
import io.tern.proto.timers.RowWrite;
import io.tern.proto.timers.TimerChange;
import io.tern.proto.timers.TimerCommand;
import io.tern.proto.timers.TimerReply;
import io.tern.state.Bytes;

/** The bytes of the timer store in the log and in checkpoints. */
public final class TimerCodec
    implements ServiceCodec<TimerCommand, TimerChange, TimerReply, TimerChange> {
  TimerCodec() {}

  @Override
  public Bytes encodeCommand(TimerCommand command) {
    return Bytes.of(command.toByteArray());
  }

  @Override
  public TimerCommand decodeCommand(Bytes bytes) {
    return parse(TimerCommand.parser(), bytes.array());
  }

  @Override
  public Bytes encodeReply(TimerReply reply) {
    return Bytes.of(reply.toByteArray());
  }

  @Override
  public TimerReply decodeReply(Bytes bytes) {
    return parse(TimerReply.parser(), bytes.array());
  }

  @Override
  public Bytes encodeImage(TimerChange part) {
    return Bytes.of(part.toByteArray());
  }

  @Override
  public TimerChange decodeImage(Bytes bytes) {
    return parse(TimerChange.parser(), bytes.array());
  }

  @Override
  public void writeRows(TimerChange change, ServiceRows.Writer rows) {
    for (RowWrite write : change.getWritesList()) {
      Bytes key = Bytes.of(write.getKey().toByteArray());
      if (write.hasValue()) {
        rows.put(key, Bytes.of(write.getValue().toByteArray()));
      } else {
        rows.delete(key);
      }
    }
  }

  @Override
  public boolean onlyFreesSpace(TimerCommand command) {
    return command.getDeliveriesCount() == 0
        && command.getChange().getWritesList().stream().noneMatch(RowWrite::hasValue);
  }

  /** Parses any message that the store holds. */
  public static <M> M parse(Parser<M> parser, byte[] bytes) {
    try {
      return parser.parseFrom(bytes);
    } catch (InvalidProtocolBufferException damaged) {
      throw new UnreadableBytes("The data of a schedule or a rule cannot be parsed.", damaged);
    }
  }
}
