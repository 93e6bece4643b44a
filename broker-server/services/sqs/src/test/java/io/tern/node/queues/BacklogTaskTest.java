package io.tern.node.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.partition.AdmissionControl;
import io.tern.node.partition.LeaderTerm;
import io.tern.proto.backlog.Backlog;
import io.tern.proto.backlog.BacklogReport;
import io.tern.proto.backlog.Headroom;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.FeatureLevel;
import io.tern.state.MessageId;
import io.tern.state.QueueId;
import io.tern.state.Reply;
import io.tern.state.SubscriptionId;
import io.tern.state.TopicCommand;
import io.tern.state.TopicId;
import io.tern.state.topic.FanOutTarget;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a leader measures and refuses, with the real machine and rows. */
class BacklogTaskTest {
  private static final QueueId ORDERS = new QueueId(1);
  private static final Headroom PLENTY = Headroom.getDefaultInstance();

  private final CatalogueMirror mirror = new CatalogueMirror(_ -> number -> new UUID(0, number));
  private volatile Throttles throttles = Throttles.NONE;

  @Test
  void aSizeSurvivesAChangeOfLeaderAndCountsWhenMostDisksAreShort(@TempDir Path folder) {
    try (LedPartition led = new LedPartition(folder, _ -> this::join)) {
      led.lead();
      led.execute(new Command.AdvanceLogic(FeatureLevel.newest()));
      var _ = led.install(1, false, null);
      QueueId other = led.install(2, false, null).queue();
      IntStream.range(0, 50).forEach(_ -> led.execute(send(ORDERS, "", 100_000)));
      assertThat(round(led, PLENTY).getAccounts(0).getMessageBytes()).isEqualTo(5_000_000);
      led.loseLead();
      led.lead();
      led.execute(send(ORDERS, "", 100_000));
      assertThat(round(led, PLENTY).getAccounts(0).getMessageBytes()).isEqualTo(5_100_000);

      Headroom low = ThrottlesTest.disk(1);
      assertThat(round(led, low, PLENTY, PLENTY).getBacklogsList()).isEmpty();
      assertThat(round(led, PLENTY, low, low).getBacklogsList()).hasSize(1);
      assertThat(led.execute(send(ORDERS, "", 1)).toString())
          .contains("THROTTLED", "queue queue-1");
      assertThat(led.execute(send(other, "", 1))).isInstanceOf(Reply.MessageAccepted.class);

      led.execute(new Command.PurgeQueue(ORDERS, 0));
      assertThat(round(led, low, low, low).getBacklogsList()).isEmpty();
      led.term().admission().is(AdmissionControl.State.MEMORY_FULL);
      assertThat(led.execute(send(ORDERS, "", 1))).isInstanceOf(Reply.MessageAccepted.class);
      assertThat(led.execute(send(ORDERS, "group", 1))).isInstanceOf(Reply.MessageAccepted.class);
    }
  }

  @Test
  void aRefusedPublishDoesNotNameTheQueueOfAnotherAccount() {
    throttles =
        ThrottlesTest.of(
            BacklogReport.newBuilder()
                .addBacklogs(
                    Backlog.newBuilder()
                        .setId(ORDERS.number())
                        .setAccount("111111111111")
                        .setName("queue secret")
                        .setMessages(1)
                        .setMaxMessages(1))
                .build());
    BacklogTask task =
        new BacklogTask(
            new PartitionBacklogs(LedPartition.PARTITION, mirror), mirror, () -> throttles);
    TopicId topic = new TopicId(2);
    List<FanOutTarget> targets =
        List.of(
            new FanOutTarget(
                new SubscriptionId(3), "sqs", true, ORDERS, LedPartition.PARTITION, null, null));
    Command publish =
        new TopicCommand.Publish(topic, new MessageId(1, 1), "", null, Bytes.EMPTY, 1, targets);

    assertThat(task.throttle(publish, true)).isNull();
    assertThat(String.valueOf(task.throttle(publish, false)))
        .contains("a subscriber")
        .doesNotContain("secret");
  }

  private void join(LeaderTerm term) {
    PartitionBacklogs backlogs = new PartitionBacklogs(term.partition(), mirror);
    QueueLeaderTask.of(term).listen(backlogs);
    term.add(new BacklogTask(backlogs, mirror, () -> throttles));
  }

  private BacklogReport round(LedPartition led, Headroom own, Headroom... followers) {
    BacklogTask task = led.term().leaderTask(BacklogTask.class);
    for (int i = 0; i < followers.length; i++) {
      var _ = task.exchange(followers[i].toBuilder().setNode("n" + i).build());
    }
    task.measure(own, led.term().rows(), () -> true);
    BacklogReport report = task.exchange(PLENTY);
    throttles = ThrottlesTest.of(report);
    return report;
  }

  private static Command send(QueueId queue, String group, int bytes) {
    return new Command.SendMessage(
        queue,
        Command.QUEUE_DEFAULT,
        group,
        null,
        Bytes.of("\n".repeat(bytes).getBytes(StandardCharsets.UTF_8)));
  }
}
