package io.tern.node.alarms;

import io.tern.disk.MessageCodec;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.timers.Timers;
import io.tern.node.timerstore.TimerKeys;
import io.tern.node.timerstore.TimerMachine;
import io.tern.proto.cloudwatch.AlarmHistoryItem;
import io.tern.proto.metrics.AlarmRecord;
import io.tern.proto.timers.Timer;
import io.tern.state.Bytes;
import java.util.Optional;

/** Reads the state and the history of alarms at the leader. It blocks. */
record AlarmRows(Timers timers, LeaderTerm term) {
  AlarmRecord record(Alarm alarm) {
    return AlarmEdit.parse(alarm, find(alarm.id(), AlarmEdit.STATE_ROW).orElse(null));
  }

  /** Empty if newer items have displaced it. */
  Optional<AlarmHistoryItem> item(long alarm, long millis) {
    return find(alarm, Long.toString(millis))
        .map(row ->
            MessageCodec.parse(AlarmHistoryItem.parser(), row.getDefinition().toByteArray()));
  }

  private Optional<Timer> find(long alarm, String name) {
    Bytes key = TimerKeys.timer(alarm, name);
    return TimerMachine.STORAGE
        .rows(term.rows())
        .get(key)
        .map(row -> timers.targets().cipher().timer(key, row));
  }
}
