package io.tern.node.queues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.tern.node.metrics.QueueFlow;
import io.tern.proto.content.MessageContent;
import io.tern.state.Bytes;
import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.MessageId;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.crossing.Crossing;
import io.tern.state.limits.Limits;
import io.tern.state.limits.QueueSettings;
import io.tern.state.limits.StatsLimits;
import io.tern.state.queue.Deduplication;
import io.tern.state.queue.QueueGauge;
import io.tern.state.queue.QuietGauge;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What metrics know of a queue, from a real leader. */
class QueueTrafficTest {
  private static final Bytes CONTENT =
      Bytes.of(
          MessageContent.newBuilder()
              .setIdHigh(1)
              .setIdLow(2)
              .setBodyUtf8(ByteString.copyFromUtf8("tea"))
              .build()
              .toByteArray());

  private final LedPartition partition;
  private final QueueId queue;

  QueueTrafficTest(@TempDir Path folder) {
    partition = new LedPartition(folder);
    partition.lead();
    queue = partition.install(1, false, null).queue();
  }

  @AfterEach
  void close() {
    partition.close();
  }

  @Test
  void everyMessageIsCountedOnce() {
    receive(1);
    for (int i = 0; i < 3; i++) {
      send();
    }
    receive(2);
    partition.execute(new Command.DeleteMessage(queue, 1, 1));

    expect(queue, new QueueFlow(3, 3L * CONTENT.size(), 0, 2, 1, 1, 0, 0, 0, false));
    assertThat(partition.traffic().take(queue)).isEqualTo(QueueFlow.NONE);
  }

  @Test
  void whatAQueueCountsBeforeTheReadingsKnowItWaitsALittle() {
    send();
    endReadings(StatsLimits.UNTAKEN_READINGS);
    assertThat(partition.traffic().take(queue).sent()).isOne();

    send();
    endReadings(StatsLimits.UNTAKEN_READINGS + 1);
    assertThat(partition.traffic().take(queue)).isEqualTo(QueueFlow.NONE);
  }

  @Test
  void expiredMessagesAreCountedAndDeletedOnesAreNot() {
    for (int i = 0; i < 4; i++) {
      send();
    }
    receive(2);
    partition.execute(new Command.DeleteMessage(queue, 2, 1));
    QueueName name = new QueueName("000000000000", "queue-1");
    partition.take(
        new Crossing.InstallQueue(queue, 2, new QueueSettings(name, 30_000, 0, 1, false, null)));

    expect(queue, new QueueFlow(4, 4L * CONTENT.size(), 0, 2, 0, 1, 3, 0, 0, false));
  }

  @Test
  void otherChangesOfTheSameEntryAreNotTakenForExpiry() {
    List<Change> changes =
        List.of(
            new Change.MessageRemoved(queue, 7),
            new Change.MessagesExpired(queue, 5),
            new Change.MessageRemoved(queue, 9));
    Command delete = new Command.DeleteMessage(queue, 7, 1);
    List<QueueId> expired = new ArrayList<>();

    Expiries.oneByOne(List.of(delete, new Command.Tick()), changes, expired::add);

    assertThat(expired).containsExactly(queue);
    assertThat(Expiries.ranges(changes)).containsEntry(queue, -2L);
  }

  @Test
  void aRepeatedSendIsCountedAsSuch() {
    QueueId fifo = partition.install(2, true, null).queue();
    Deduplication once = new Deduplication(1, 2, new MessageId(1, 2));
    for (int i = 0; i < 3; i++) {
      partition.execute(new Command.SendMessage(fifo, 0, "group", once, CONTENT));
    }

    expect(fifo, new QueueFlow(1, CONTENT.size(), 2, 0, 0, 0, 0, 0, 0, false));
  }

  @Test
  void theApplyThreadTellsOfNoisyGroups() {
    int count = Limits.FAIR_LEAST_IN_FLIGHT;
    for (int i = 0; i < count; i++) {
      partition.execute(new Command.SendMessage(queue, 0, "noisy", null, CONTENT));
    }
    for (int i = 0; i < count; i += 10) {
      receive(10);
    }
    send();

    assertThat(partition.queues().gauge(queue).map(QueueGauge::suspectGroups)).contains(1);
    assertThat(partition.queues().inspectQuiet(queue).join()).contains(new QuietGauge(1, 1, 0, 0));
    assertThat(partition.queues().inspectQuiet(new QueueId(9)).join()).isEmpty();
  }

  @Test
  void aLeaderThatComesBackKnowsQueuesThatNobodyTouched() {
    send();
    partition.loseLead();
    partition.lead();
    partition.execute(new Command.Tick());

    assertThat(partition.queues().gauge(queue))
        .hasValueSatisfying(gauge -> assertThat(gauge.visible()).isEqualTo(1));
  }

  /** The batcher's thread counts after it has answered. */
  private void expect(QueueId of, QueueFlow expected) {
    AtomicReference<QueueFlow> sum = new AtomicReference<>(QueueFlow.NONE);
    await()
        .until(() ->
            sum.updateAndGet(before -> before.plus(partition.traffic().take(of))).equals(expected));
  }

  /** None of them knows a queue. */
  private void endReadings(int readings) {
    for (int i = 0; i < readings; i++) {
      partition.traffic().retain(_ -> false);
    }
  }

  private void send() {
    partition.execute(new Command.SendMessage(queue, 0, "", null, CONTENT));
  }

  private void receive(int most) {
    var _ = partition.receive(new ReceiveRequest(queue, most, Command.QUEUE_DEFAULT, 0, "")).join();
  }
}
