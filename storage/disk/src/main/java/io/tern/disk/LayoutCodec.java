package io.tern.disk;

import io.tern.proto.log.LoggedCommand;
import io.tern.proto.log.MoveQueue;
import io.tern.proto.log.PinQueue;
import io.tern.proto.log.ReportPart;
import io.tern.proto.rows.QueueLayoutRow;
import io.tern.state.Command;
import io.tern.state.LayoutCommand;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.catalogue.PartState;
import io.tern.state.catalogue.QueueLayout;

/** The layouts of queues, and the commands that change them, to and from Protobuf. */
final class LayoutCodec {

  private LayoutCodec() {}

  static void put(LayoutCommand command, LoggedCommand.Builder words) {
    switch (command) {
      case LayoutCommand.MoveQueue move ->
          words
              .getMoveQueueBuilder()
              .setQueue(move.queue().number())
              .addAllPartitions(move.partitions().stream().map(PartitionId::number).toList())
              .setReason(move.reason())
              .setByOperator(move.isByOperator());
      case LayoutCommand.PinQueue pin ->
          words.getPinQueueBuilder().setQueue(pin.queue().number()).setPinned(pin.isPinned());
      case LayoutCommand.ReportPart report ->
          words.getReportPartBuilder().setPart(report.part().number()).setEmpty(report.isEmpty());
    }
  }

  static Command move(MoveQueue words) {
    return new LayoutCommand.MoveQueue(
        new QueueId(words.getQueue()),
        words.getPartitionsList().stream().map(PartitionId::new).toList(),
        words.getReason(),
        words.getByOperator());
  }

  static Command pin(PinQueue words) {
    return new LayoutCommand.PinQueue(new QueueId(words.getQueue()), words.getPinned());
  }

  static Command report(ReportPart words) {
    return new LayoutCommand.ReportPart(new QueueId(words.getPart()), words.getEmpty());
  }

  static QueueLayoutRow row(QueueLayout layout) {
    return QueueLayoutRow.newBuilder()
        .addAllStates(
            layout.states().stream()
                .map(state -> QueueLayoutRow.State.valueOf(state.name()))
                .toList())
        .setPinned(layout.isPinned())
        .setReason(layout.reason())
        .setMovedMillis(layout.movedMillis())
        .build();
  }

  static QueueLayout layout(QueueLayoutRow row) {
    return new QueueLayout(
        row.getStatesList().stream().map(state -> PartState.valueOf(state.name())).toList(),
        row.getPinned(),
        row.getReason(),
        row.getMovedMillis());
  }
}
