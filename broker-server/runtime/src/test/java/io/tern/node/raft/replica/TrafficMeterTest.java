package io.tern.node.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.config.WallClock;
import io.tern.proto.cluster.PartitionTraffic;
import io.tern.state.AppliedEntry;
import io.tern.state.Bytes;
import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.EntryTime;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.limits.LoadLimits;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a replica reports about its load and its apply thread. */
class TrafficMeterTest implements WallClock {
  private long nowMillis;

  @Override
  public long wallMillis() {
    return nowMillis;
  }

  @Override
  public long monotonicNanos() {
    return nowMillis * 1_000_000;
  }

  @Test
  void aCallFromAnotherPartitionCountsAsItsMessages() {
    TrafficMeter meter = new TrafficMeter(this, () -> monotonicNanos() * 4 / 5);
    QueueId queue = new QueueId(1);
    List<Command> commands =
        List.of(new Command.Tick(), new Command.AcceptDeliveries(new PartitionId(2), 0, List.of()));
    List<Change> stored =
        Collections.nCopies(500, new Change.MessageStored(queue, 1, 0, 0, 0, "", Bytes.EMPTY));

    for (; nowMillis <= LoadLimits.WINDOW_MILLIS; nowMillis += 1_000) {
      meter.applied(
          new Entry(new EntryTime(nowMillis, nowMillis), commands),
          0,
          new AppliedEntry(List.of(), stored, List.of()),
          monotonicNanos() - 500_000_000);
    }

    PartitionTraffic traffic = meter.traffic();
    assertThat(traffic.getCommandsPerSecond()).isEqualTo(2);
    assertThat(traffic.getLoad()).isEqualTo(500);
    assertThat(traffic.getActivePercent()).isEqualTo(50);
    assertThat(traffic.getSources(0).getKind()).isEqualTo("deliveries");
    assertThat(traffic.getSources(0).getPercent()).isEqualTo(99);
    assertThat(traffic.getBusyPercent()).isEqualTo(80);
  }
}
