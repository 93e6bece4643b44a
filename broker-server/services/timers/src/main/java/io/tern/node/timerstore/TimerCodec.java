package io.tern.node.timerstore;

import io.tern.disk.MessageCodec;
import io.tern.disk.ServiceRows;
import io.tern.proto.timers.RowWrite;
import io.tern.proto.timers.TimerChange;
import io.tern.proto.timers.TimerCommand;
import io.tern.proto.timers.TimerReply;
import io.tern.state.Bytes;

/** The bytes of the timer store in the log and in checkpoints. */
final class TimerCodec extends MessageCodec<TimerCommand, TimerChange, TimerReply, TimerChange> {
  TimerCodec() {
    super(TimerCommand.parser(), TimerReply.parser(), TimerChange.parser());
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
}
