package io.tern.node.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.config.WallClock;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.QueueId;
import io.tern.state.Reply;
import io.tern.state.limits.PollLimits;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Which deletes share the next entry, over the real batcher and the real rules. The clock stands
 * still, so a delete that waits by mistake is never answered.
 */
@Timeout(60)
class IdleDeletesTest {
  private static final long LONG_MILLIS = 600_000;

  private final AtomicLong nowMillis = new AtomicLong(1_000_000);
  private final LedPartition partition;
  private final QueueId orders;
  private final QueueId other;

  IdleDeletesTest(@TempDir Path folder) {
    partition = new LedPartition(folder, new StillClock(nowMillis));
    partition.lead();
    orders = partition.install(1, false, null).queue();
    other = partition.install(2, false, null).queue();
  }

  @AfterEach
  void close() {
    partition.close();
  }

  @Test
  void anIdleConsumersDeleteSharesTheNextSendOfAnyQueue() throws Exception {
    makeEntriesFrequent();
    receiveAfter(PollLimits.IDLE_CONSUMER_MILLIS);
    CompletableFuture<Reply> deleted = delete();
    assertThat(deleted).isNotDone();
    send(other);

    assertThat(deleted.get()).isInstanceOf(Reply.Done.class);
    assertThat(partition.takeEntries()).containsExactly("SendMessage DeleteMessage");
  }

  @Test
  void itGoesAloneIfNoEntryComesInTime() throws Exception {
    makeEntriesFrequent();
    receiveAfter(PollLimits.IDLE_CONSUMER_MILLIS);
    CompletableFuture<Reply> deleted = delete();
    nowMillis.addAndGet(PollLimits.IDLE_DELETE_MILLIS);

    assertThat(deleted.get()).isInstanceOf(Reply.Done.class);
    assertThat(partition.takeEntries()).containsExactly("DeleteMessage");
  }

  @Test
  void aBusyConsumerDoesNotWait() throws Exception {
    makeEntriesFrequent();
    receiveAfter(PollLimits.IDLE_CONSUMER_MILLIS - 1);
    assertThat(delete().get()).isInstanceOf(Reply.Done.class);
  }

  @Test
  void aConsumerWithMoreToReceiveDoesNotWait() throws Exception {
    makeEntriesFrequent();
    receiveAfter(PollLimits.IDLE_CONSUMER_MILLIS);
    send(orders);
    assertThat(delete().get()).isInstanceOf(Reply.Done.class);
  }

  @Test
  void nobodyWaitsInAQuietPartition() throws Exception {
    receiveAfter(PollLimits.IDLE_CONSUMER_MILLIS);
    assertThat(delete().get()).isInstanceOf(Reply.Done.class);
  }

  private void makeEntriesFrequent() {
    for (int i = 0; i < 100; i++) {
      send(other);
    }
  }

  private void receiveAfter(long waitMillis) throws Exception {
    CompletableFuture<ReceivedMessages> poll =
        partition.receive(new ReceiveRequest(orders, 10, LONG_MILLIS, LONG_MILLIS, ""));
    nowMillis.addAndGet(waitMillis);
    send(orders);
    assertThat(poll.get()).isInstanceOf(ReceivedMessages.Messages.class);
    var _ = partition.takeEntries();
  }

  private void send(QueueId queue) {
    partition.execute(new Command.SendMessage(queue, 0, "", null, Bytes.EMPTY));
  }

  private CompletableFuture<Reply> delete() {
    return partition
        .term()
        .execute(List.of(new Command.DeleteMessage(orders, 1, 1)))
        .thenApply(List::getFirst);
  }

  private record StillClock(AtomicLong millis) implements WallClock {
    @Override
    public long wallMillis() {
      return millis.get();
    }

    @Override
    public long monotonicNanos() {
      return TimeUnit.MILLISECONDS.toNanos(millis.get());
    }
  }
}
