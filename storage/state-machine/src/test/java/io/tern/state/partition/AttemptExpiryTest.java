package io.tern.state.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.EntryTime;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.limits.Limits;
import io.tern.state.limits.QueueSettings;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An idle FIFO queue forgets its receive attempts. */
class AttemptExpiryTest {
  private static final QueueId QUEUE = new QueueId(1);
  private static final long DAY_MILLIS = 86_400_000;

  private final PartitionMachine machine = PartitionMachine.empty();

  AttemptExpiryTest() {
    QueueName name = new QueueName("000000000000", "orders.fifo");
    QueueSettings settings = new QueueSettings(name, 30_000, 0, DAY_MILLIS, true, null);
    machine.evolve(new Change.QueueInstalled(QUEUE, 1, settings));
    for (int i = 0; i < 100; i++) {
      remember("attempt-" + i, 0);
    }
  }

  @Test
  void theMachineAsksForATickThatFreesThem() {
    assertThat(machine.image().queues().getFirst().attempts()).hasSize(100);
    assertThat(machine.nextWakeUpMillis()).isBetween(Limits.ATTEMPT_MILLIS, DAY_MILLIS);

    tick(machine, machine.nextWakeUpMillis());

    assertThat(machine.image().queues().getFirst().attempts()).isEmpty();
    assertThat(machine.nextWakeUpMillis()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void attemptsFromACheckpointAreFreedToo() {
    PartitionMachine restarted = PartitionMachine.of(machine.image());
    assertThat(restarted.nextWakeUpMillis()).isLessThan(DAY_MILLIS);

    tick(restarted, DAY_MILLIS);

    assertThat(restarted.image().queues().getFirst().attempts()).isEmpty();
  }

  @Test
  void anAttemptThatCanStillBeRetriedIsKept() {
    long dueMillis = Limits.ATTEMPT_MILLIS + Limits.FORGETTING_MILLIS;
    remember("recent", dueMillis - Limits.ATTEMPT_MILLIS + 1);

    tick(machine, dueMillis);

    assertThat(machine.image().queues().getFirst().attempts())
        .extracting(attempt -> attempt.attemptId())
        .containsExactly("recent");
  }

  /** An older version keeps the attempts, and must arrive at the same hash. */
  @Test
  void forgettingAddsNoChangeToTheEntry() {
    assertThat(tick(machine, DAY_MILLIS)).singleElement().isInstanceOf(Change.ClockAdvanced.class);
  }

  private void remember(String attemptId, long atMillis) {
    machine.evolve(new Change.AttemptRemembered(QUEUE, attemptId, atMillis, atMillis, List.of()));
  }

  private static List<Change> tick(PartitionMachine machine, long atMillis) {
    EntryTime time = new EntryTime(atMillis, atMillis);
    List<Change> changes = machine.advance(time);
    changes.forEach(machine::evolve);
    assertThat(machine.decide(new Command.Tick(), time).changes()).isEmpty();
    return changes;
  }
}
