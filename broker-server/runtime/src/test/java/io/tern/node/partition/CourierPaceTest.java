package io.tern.node.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.node.config.HeapBudget;
import io.tern.node.config.WallClock;
import io.tern.node.raft.NodeMemory;
import io.tern.node.raft.RaftFailure;
import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.Reply;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.limits.Limits;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** When a relay calls and when it settles. Its timer stands still until a test lets it go. */
class CourierPaceTest {
  private static final PartitionId FAR = new PartitionId(2);
  private static final Crossing CROSSING = new Crossing.RemoveQueue(new QueueId(1));

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final CompletableFuture<Void> time = new CompletableFuture<>();
  private final SlowLog far = new SlowLog();
  private final SlowLog own = new SlowLog();
  private final OutboxRelay relay =
      new OutboxRelay(
          new PartitionId(1),
          (command, _) -> own.submit(command),
          new LeaderPorts(
              (_, command) -> far.submit(command),
              Runnable::run,
              timer,
              WallClock.system(),
              new NodeMemory(HeapBudget.ofThisNode()),
              Throwable::printStackTrace));
  private long number;

  CourierPaceTest() {
    timer.execute(time::join);
    relay.add(new InMemory());
  }

  @AfterEach
  void stop() {
    relay.close();
    time.complete(null);
    timer.shutdownNow();
  }

  @Test
  void loneCrossingsGoAtOnceThoughNothingIsSettledYet() {
    for (int i = 0; i < 3; i++) {
      entry(CROSSING, 10);
      take(10);
    }
    assertThat(own.waiting()).isEqualTo(3);
  }

  @Test
  void whatComesDuringACallSharesTheNextOneWithoutADelay() {
    entry(CROSSING, 1);
    entry(CROSSING, 1);
    entry(CROSSING, Limits.CROSSINGS_PER_CALL);
    take(1);
    take(Limits.CROSSINGS_PER_CALL);
    take(1);
  }

  @Test
  void duringAHoldOnlyWhatArrivedBeforeItIsSettled() {
    entry(CROSSING, 1);
    take(1);
    entry(CROSSING, 1);
    relay.hold();
    take(1);
    own.fail(RaftFailure.unavailable("full"));
    assertThat(own.waiting()).isZero();

    time.complete(null);
    await().until(() -> own.waiting() == 1);
    assertThat(own.next()).isEqualTo(new Command.SettleOutbox(FAR, 1));
  }

  private void entry(Crossing crossing, int count) {
    relay.applied(
        Stream.<Change>generate(() -> new Change.OutboxAppended(FAR, ++number, crossing))
            .limit(count)
            .toList());
  }

  private void take(int expected) {
    List<OutboxEntry> load = ((Command.AcceptDeliveries) far.next()).entries();
    assertThat(load).hasSize(expected);
    far.answer(new Reply.DeliveriesTaken(load.getLast().number()));
  }

  private record InMemory() implements OutboxPayload {
    @Override
    public boolean owns(Crossing crossing) {
      return crossing.equals(CROSSING);
    }

    @Override
    public Optional<Whole> recall(PartitionId destination, OutboxEntry entry) {
      return Optional.of(new Whole(CROSSING, 0));
    }

    @Override
    public Optional<Whole> read(PartitionId destination, OutboxEntry entry) {
      throw new AssertionError("memory has it");
    }
  }
}
