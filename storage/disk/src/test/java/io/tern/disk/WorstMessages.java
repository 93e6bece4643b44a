package io.tern.disk;

import io.tern.state.Bytes;
import io.tern.state.ChosenMessage;
import io.tern.state.Command;
import io.tern.state.FeatureLevel;
import io.tern.state.MessageId;
import io.tern.state.MoveTarget;
import io.tern.state.PartitionId;
import io.tern.state.PartitionImage;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.SubscriptionId;
import io.tern.state.TopicCommand;
import io.tern.state.TopicId;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.MoveRoute;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.crossing.TopicCrossing;
import io.tern.state.index.IndexCache;
import io.tern.state.limits.Limits;
import io.tern.state.limits.QueueSettings;
import io.tern.state.limits.TopicSettings;
import io.tern.state.partition.PartitionMachine;
import io.tern.state.topic.FanOutTarget;
import io.tern.state.topic.Replay;
import io.tern.state.topic.ReplayStatus;
import io.tern.state.topic.ReplayedMessage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The most expensive commands of a data partition. Each of its queues holds notifications of the
 * largest size, which have used up their receives.
 */
final class WorstMessages {
  private static final int QUEUES = 40;
  private static final int MESSAGES = 4;
  private static final long RETENTION_MILLIS = 60_000;
  private static final PartitionId SELF = new PartitionId(1);
  private static final PartitionId OTHER = new PartitionId(2);
  private static final TopicId TOPIC = new TopicId(1_000);
  private static final SubscriptionId REPLAYING = new SubscriptionId(2_000);
  private static final String GROUP = "g".repeat(128);
  private static final Bytes LARGEST = TopicSamples.content("x".repeat(Limits.MESSAGE_BYTES - 100));
  private static final MoveTarget FAILED =
      new MoveTarget(new QueueId(999), OTHER, new QueueName("000000000000", "failed"));

  private WorstMessages() {}

  static MeasuredReplica replica(Path folder, int level) {
    MeasuredReplica replica =
        new MeasuredReplica(
            folder,
            store ->
                PartitionMachine.of(
                    PartitionImage.EMPTY,
                    List.of(Notes.storage(1).hostedIn(SELF)),
                    new IndexCache(store.index(), () -> 16 << 20)));
    replica.run(new Command.AdvanceLogic(level));
    List<Crossing> installs = new ArrayList<>();
    for (int i = 0; i < QUEUES; i++) {
      QueueName name = new QueueName("000000000000", "queue" + i);
      QueueSettings.Redrive redrive = new QueueSettings.Redrive(FAILED, 1);
      installs.add(
          new Crossing.InstallQueue(
              queue(i), 1, new QueueSettings(name, 0, 0, RETENTION_MILLIS, false, redrive)));
    }
    installs.add(
        new TopicCrossing.InstallTopic(
            TOPIC, 1, new TopicSettings(TopicSamples.NAME, false, RETENTION_MILLIS)));
    installs.add(
        new TopicCrossing.InstallReplay(
            TOPIC, new Replay(REPLAYING, 1, 0, -1, 0, ReplayStatus.PENDING)));
    replica.run(
        new Command.AcceptDeliveries(
            PartitionId.CATALOGUE,
            0,
            IntStream.range(0, installs.size())
                .mapToObj(i -> new OutboxEntry(i + 1, installs.get(i)))
                .toList()));
    for (int i = 0; i < MESSAGES; i++) {
      replica.run(publish(LARGEST, QUEUES));
    }
    replica.run(publish(LARGEST, 0));
    for (int i = 0; i < QUEUES; i++) {
      replica.run(new Command.ReceiveMessages(queue(i), MESSAGES, 0, ""));
      replica.run(new Command.StartMoveTask(queue(i), "task", FAILED, 0));
    }
    return replica;
  }

  /** Each gives the command for a position in the entry. */
  static List<IntFunction<Command>> commands() {
    return List.of(
        i -> new Command.SendMessage(queue(i), 0, GROUP, null, LARGEST),
        WorstMessages::receive,
        i -> new Command.ReceiveMessages(queue(i), 10, 1_000, "", true),
        i -> new Command.DeleteMessage(queue(i), number(i), 1),
        i -> new Command.ChangeVisibility(queue(i), number(i), 1, 1_000),
        i -> new Command.PurgeQueue(queue(i), 0),
        i -> new Command.StartMoveTask(queue(i), "task", FAILED, 0),
        i ->
            new Command.AdvanceMoveTask(
                queue(i), "task", 100, List.of(new MoveRoute(FAILED.name(), FAILED))),
        i -> new Command.CancelMoveTask(queue(i), "task"),
        i -> new Command.TakeOut(queue(i), List.of(new ChosenMessage(number(i), GROUP, FAILED))),
        i -> new Command.TakeOut(queue(i), List.of(new ChosenMessage(number(i), GROUP, null))),
        _ -> publish(LARGEST, QUEUES),
        _ -> publish(TopicSamples.content("x"), Limits.TOPIC_SUBSCRIPTIONS),
        i -> new TopicCommand.GiveUpMessage(queue(i), number(i), 1, FAILED),
        i -> new TopicCommand.GiveUpMessage(queue(i), number(i), 1, null),
        i ->
            new TopicCommand.AdvanceReplay(
                TOPIC,
                REPLAYING,
                1,
                i == 0 ? 0 : i + 1,
                i + 1,
                List.of(new ReplayedMessage(i + 1, target(i), GROUP, LARGEST)),
                false),
        i ->
            new TopicCommand.AdvanceBroadcast(
                queue(i),
                number(i),
                1,
                Collections.nCopies(
                    1_000,
                    new TopicCommand.Successor(
                        queue(i), 0, TopicSamples.notification(TOPIC, number(i))))),
        _ -> new TopicCommand.InspectTopic(TOPIC),
        _ -> new TopicCommand.DeleteArchived(TOPIC, MESSAGES + 1),
        i -> delivery(i, LARGEST, QUEUES),
        i -> delivery(i, TopicSamples.content("x"), Limits.TOPIC_SUBSCRIPTIONS),
        i -> new Command.SettleOutbox(OTHER, i),
        _ -> new Command.Tick(),
        _ -> new Command.AdvanceLogic(FeatureLevel.newest()),
        i ->
            new Command.ServiceCommand(
                1, false, Samples.text("put " + i + " " + "x".repeat(1_000_000))));
  }

  static Command receive(int position) {
    return new Command.ReceiveMessages(queue(position), 10, 1_000, "");
  }

  static void expire(MeasuredReplica replica) {
    replica.pass(2 * RETENTION_MILLIS);
  }

  private static QueueId queue(int position) {
    return new QueueId(1 + position % QUEUES);
  }

  private static long number(int position) {
    return 1L + position / QUEUES % MESSAGES;
  }

  private static FanOutTarget target(int position) {
    return new FanOutTarget(
        new SubscriptionId(1 + position), "sqs", false, queue(position), SELF, null, null);
  }

  private static List<FanOutTarget> targets(int count) {
    return IntStream.range(0, count).mapToObj(i -> target(i % QUEUES)).toList();
  }

  private static Command publish(Bytes content, int targets) {
    return new TopicCommand.Publish(
        TOPIC, new MessageId(1, 1), GROUP, null, content, 1, targets(targets));
  }

  private static Command delivery(int position, Bytes content, int targets) {
    TopicCrossing.FanOut fanOut = new TopicCrossing.FanOut(TOPIC, 1, 0, GROUP, targets(targets));
    return new Command.AcceptDeliveries(
        OTHER,
        position,
        List.of(new OutboxEntry(position + 1, new TopicCrossing.CarriedFanOut(fanOut, content))));
  }
}
