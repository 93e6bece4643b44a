package io.tern.disk;

import static io.tern.property.Generators.BOOLEANS;
import static io.tern.property.Generators.INTEGERS;
import static io.tern.property.Generators.LONGS;
import static io.tern.property.Generators.anyOf;
import static io.tern.property.Generators.byteArrays;
import static io.tern.property.Generators.generator;
import static io.tern.property.Generators.oneOf;
import static io.tern.property.Generators.strings;

import io.tern.property.Generator;
import io.tern.state.Arrival;
import io.tern.state.Bytes;
import io.tern.state.ChosenMessage;
import io.tern.state.Command;
import io.tern.state.ControlCommand;
import io.tern.state.Delivery;
import io.tern.state.EntryTime;
import io.tern.state.LayoutCommand;
import io.tern.state.MessageId;
import io.tern.state.MoveTarget;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.Reply;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.MoveReason;
import io.tern.state.crossing.MoveRoute;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.crossing.ServiceCrossing;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.QueueSettings;
import io.tern.state.limits.RetryBackoff;
import io.tern.state.queue.Deduplication;
import io.tern.state.queue.MoveFilter;
import io.tern.state.queue.MoveTask;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Random commands and replies, one generator for each record. The lists are compared with the
 * sealed types, so a record without a generator fails a test.
 */
final class CodecGenerators {
  private static final Generator<String> TEXTS = strings(30);
  static final Generator<QueueId> QUEUES = LONGS.map(QueueId::new);
  private static final Generator<PartitionId> PARTITIONS = INTEGERS.map(PartitionId::new);
  static final Generator<EntryTime> TIMES = in -> new EntryTime(in.draw(LONGS), in.draw(LONGS));
  static final Generator<Bytes> BYTES =
      byteArrays(300)
          // Else it would be taken for a notification.
          .filter(bytes -> bytes.length == 0 || bytes[0] != 8)
          .map(Bytes::of);
  static final Generator<SortedMap<String, String>> PAIRS =
      generator(in -> Map.entry(in.draw(TEXTS), in.draw(TEXTS)))
          .list(5)
          .map(entries -> {
            SortedMap<String, String> pairs = new TreeMap<>();
            entries.forEach(entry -> pairs.put(entry.getKey(), entry.getValue()));
            return pairs;
          });
  static final Generator<QueueName> NAMES = in -> new QueueName(in.draw(TEXTS), in.draw(TEXTS));
  private static final Generator<ServiceCrossing.Name> DEFINITION_NAMES =
      in -> new ServiceCrossing.Name(in.draw(TEXTS), in.draw(TEXTS), in.draw(TEXTS));
  private static final Generator<Command.ServiceCommand> SERVICE_COMMANDS =
      in -> new Command.ServiceCommand(in.draw(INTEGERS), in.draw(BOOLEANS), in.draw(BYTES));
  static final Generator<MoveTarget> TARGETS =
      in -> new MoveTarget(in.draw(QUEUES), in.draw(PARTITIONS), in.draw(NAMES));
  static final Generator<QueueSettings> SETTINGS =
      in ->
          new QueueSettings(
              in.draw(NAMES),
              in.draw(LONGS),
              in.draw(LONGS),
              in.draw(LONGS),
              in.draw(BOOLEANS),
              in.drawOrNull(
                  generator(
                      part -> new QueueSettings.Redrive(part.draw(TARGETS), part.draw(INTEGERS))),
                  0.5),
              in.draw(BOOLEANS),
              in.drawOrNull(
                  generator(part -> new RetryBackoff(part.draw(LONGS), part.draw(LONGS))), 0.5));
  private static final Generator<MoveFilter> FILTERS =
      in ->
          new MoveFilter(
              in.draw(BYTES),
              in.draw(BOOLEANS),
              in.draw(BOOLEANS),
              in.draw(BOOLEANS),
              in.draw(LONGS),
              in.draw(LONGS),
              in.draw(LONGS));
  private static final Generator<MoveFilter.Step> STEPS =
      in ->
          new MoveFilter.Step(
              in.draw(TEXTS),
              in.draw(LONGS),
              in.draw(LONGS),
              in.draw(LONGS),
              in.draw(LONGS.list(5)),
              in.draw(TEXTS));
  static final Generator<MessageId> IDS = in -> new MessageId(in.draw(LONGS), in.draw(LONGS));
  static final Generator<Deduplication> DEDUPLICATIONS =
      in -> new Deduplication(in.draw(LONGS), in.draw(LONGS), in.draw(IDS));
  static final Generator<Arrival> ARRIVALS =
      in -> new Arrival(in.drawOrNull(NAMES, 0.3), in.draw(INTEGERS), in.draw(LONGS));
  private static final Generator<Crossing.ParkedMessage> PARKED =
      in ->
          new Crossing.ParkedMessage(
              in.draw(QUEUES),
              in.draw(QUEUES),
              in.draw(anyOf(MoveReason.values())),
              in.draw(TEXTS),
              in.draw(ARRIVALS),
              in.draw(LONGS),
              in.draw(LONGS));
  static final Generator<Crossing.MovedMessage> MOVED =
      in ->
          new Crossing.MovedMessage(
              in.draw(PARKED), in.draw(LONGS), in.draw(TEXTS), in.draw(BYTES));
  private static final Generator<MoveRoute> ROUTES =
      in -> new MoveRoute(in.draw(NAMES), in.drawOrNull(TARGETS, 0.3));

  private static Generator<MoveTask> tasks() {
    Generator<MoveTask> running =
        in ->
            new MoveTask(
                in.draw(TEXTS),
                in.drawOrNull(TARGETS, 0.5),
                in.draw(INTEGERS),
                in.draw(anyOf(MoveTask.Status.values())),
                in.draw(LONGS),
                in.draw(LONGS),
                in.draw(LONGS),
                in.draw(LONGS),
                "",
                in.drawOrNull(FILTERS, 0.5));
    return in -> in.draw(running).ended(in.draw(anyOf(MoveTask.Status.values())), in.draw(TEXTS));
  }

  static List<Generator<? extends Crossing>> crossings() {
    return joined(
        List.of(
            generator(in ->
                new Crossing.InstallQueue(in.draw(QUEUES), in.draw(LONGS), in.draw(SETTINGS))),
            QUEUES.map(Crossing.RemoveQueue::new),
            generator(in -> new ServiceCrossing.Sent(in.draw(INTEGERS), in.draw(BYTES))),
            generator(in ->
                new ServiceCrossing.Defined(
                    in.draw(INTEGERS), in.draw(DEFINITION_NAMES), in.draw(LONGS), in.draw(PAIRS))),
            generator(
                in -> new ServiceCrossing.Removed(in.draw(INTEGERS), in.draw(DEFINITION_NAMES))),
            PARKED,
            MOVED),
        TopicGenerators.crossings());
  }

  private static Generator<OutboxEntry> outboxEntries() {
    return in -> new OutboxEntry(in.draw(LONGS), in.draw(oneOf(crossings())));
  }

  static List<Generator<? extends Command>> commands() {
    return joined(
        queueCommands(),
        joined(
            MembershipGenerators.commands(),
            joined(TopicGenerators.commands(), TopicGenerators.definitionCommands())));
  }

  private static List<Generator<? extends Command>> queueCommands() {
    return List.of(
        generator(in ->
            new Command.SendMessage(
                in.draw(QUEUES),
                in.draw(LONGS),
                in.draw(TEXTS),
                in.drawOrNull(DEDUPLICATIONS, 0.5),
                in.draw(BYTES),
                in.drawOrNull(NAMES, 0.5))),
        generator(in ->
            new Command.ReceiveMessages(
                in.draw(QUEUES),
                in.draw(INTEGERS),
                in.draw(LONGS),
                in.draw(TEXTS),
                in.draw(anyOf(false, true)))),
        generator(
            in -> new Command.DeleteMessage(in.draw(QUEUES), in.draw(LONGS), in.draw(INTEGERS))),
        generator(in ->
            new Command.ChangeVisibility(
                in.draw(QUEUES), in.draw(LONGS), in.draw(INTEGERS), in.draw(LONGS))),
        generator(in -> new Command.PurgeQueue(in.draw(QUEUES), in.draw(LONGS))),
        generator(in ->
            new Command.StartMoveTask(
                in.draw(QUEUES),
                in.draw(TEXTS),
                in.drawOrNull(TARGETS, 0.5),
                in.draw(INTEGERS),
                in.drawOrNull(FILTERS, 0.5))),
        generator(in ->
            new Command.AdvanceMoveTask(
                in.draw(QUEUES), in.draw(TEXTS), in.draw(INTEGERS), in.draw(ROUTES.list(5)))),
        generator(in -> new Command.CancelMoveTask(in.draw(QUEUES), in.draw(TEXTS))),
        generator(in ->
            new Command.TakeOut(
                in.draw(QUEUES),
                in.draw(
                    generator(part ->
                            new ChosenMessage(
                                part.draw(LONGS), part.draw(TEXTS), part.drawOrNull(TARGETS, 0.5)))
                        .list(5)),
                in.draw(BOOLEANS),
                in.draw(BOOLEANS),
                in.drawOrNull(STEPS, 0.5))),
        generator(in -> new ControlCommand.PauseQueue(in.draw(QUEUES), in.draw(LONGS))),
        generator(in -> new ControlCommand.DeleteAndKeep(in.draw(QUEUES), in.draw(LONGS))),
        generator(in -> new ControlCommand.UndeleteQueue(in.draw(QUEUES), in.draw(TEXTS))),
        QUEUES.map(ControlCommand.EraseQueue::new),
        generator(in ->
            new Command.CreateQueue(
                in.draw(NAMES), in.draw(PAIRS), in.draw(PAIRS), in.draw(LONGS))),
        QUEUES.map(Command.DeleteQueue::new),
        generator(in -> new Command.SetQueueAttributes(in.draw(QUEUES), in.draw(PAIRS))),
        generator(in -> new Command.TagQueue(in.draw(QUEUES), in.draw(PAIRS))),
        generator(in -> new Command.UntagQueue(in.draw(QUEUES), in.draw(TEXTS.list(5)))),
        generator(in -> new Command.ReplacePolicy(in.draw(QUEUES), in.draw(TEXTS), in.draw(TEXTS))),
        generator(in ->
            new LayoutCommand.MoveQueue(
                in.draw(QUEUES), in.draw(PARTITIONS.list(5)), in.draw(TEXTS), in.draw(BOOLEANS))),
        generator(in -> new LayoutCommand.PinQueue(in.draw(QUEUES), in.draw(BOOLEANS))),
        generator(in -> new LayoutCommand.ReportPart(in.draw(QUEUES), in.draw(BOOLEANS))),
        generator(in -> new Command.InitializeCluster(in.draw(BYTES), in.draw(INTEGERS))),
        generator(in ->
            new Command.AcceptDeliveries(
                in.draw(PARTITIONS), in.draw(LONGS), in.draw(outboxEntries().list(5)))),
        generator(in -> new Command.SettleOutbox(in.draw(PARTITIONS), in.draw(LONGS))),
        SERVICE_COMMANDS,
        anyOf(new Command.Tick()));
  }

  static List<Generator<? extends Reply>> replies() {
    return joined(queueReplies(), TopicGenerators.replies());
  }

  private static List<Generator<? extends Reply>> queueReplies() {
    Generator<Delivery> deliveries =
        in -> new Delivery(in.draw(LONGS), in.draw(INTEGERS), in.draw(LONGS));
    Generator<Reply.HandedOver> parts =
        in -> new Reply.HandedOver(in.draw(PARTITIONS), in.draw(LONGS));
    return List.of(
        anyOf(new Reply.Done()),
        LONGS.map(Reply.MessageAccepted::new),
        generator(in -> new Reply.MessageRepeated(in.draw(LONGS), in.draw(IDS))),
        generator(in -> new Reply.MoveTaskStands(in.draw(tasks()), in.draw(NAMES.list(3)))),
        anyOf(new Reply.Outdated()),
        generator(in -> new Reply.ServiceReply(in.draw(INTEGERS), in.draw(BYTES))),
        generator(in -> new Reply.HandedOver(in.draw(PARTITIONS), in.draw(LONGS))),
        anyOf(ChosenMessage.Fate.values()).list(9).map(Reply.TakenOut::new),
        deliveries.list(10).map(Reply.MessagesReceived::new),
        generator(in ->
            new Reply.DefinitionTaken(
                in.draw(QUEUES), in.draw(PARTITIONS), in.draw(LONGS), in.draw(parts.list(3)))),
        LONGS.map(Reply.DeliveriesTaken::new),
        generator(in -> new Reply.Rejected(in.draw(anyOf(ErrorCode.values())), in.draw(TEXTS))));
  }

  private static <T> List<T> joined(List<? extends T> some, List<? extends T> others) {
    List<T> all = new ArrayList<>(some);
    all.addAll(others);
    return all;
  }

  private CodecGenerators() {}
}
