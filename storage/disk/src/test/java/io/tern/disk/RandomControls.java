package io.tern.disk;

import io.tern.state.ChosenMessage;
import io.tern.state.Command;
import io.tern.state.ControlCommand;
import io.tern.state.QueueId;
import io.tern.state.ReplicatedMachine;
import io.tern.state.TopicCommand;
import io.tern.state.TopicId;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.QueueSettings;
import io.tern.state.limits.RetryBackoff;
import io.tern.state.partition.PartitionMachine;
import io.tern.state.queue.MoveFilter;
import io.tern.state.queue.MoveTask;
import io.tern.state.topic.TopicView;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;

/** Seeded pauses, backoffs, undeletes, filtered moves and deletions from archives. */
record RandomControls(Random random, RandomEntries entries) {

  Command next(ReplicatedMachine machine, PartitionStore store) {
    return machine instanceof PartitionMachine partition
        ? ofPartition(partition, store)
        : ofCatalogue((CatalogueMachine) machine);
  }

  private Command ofCatalogue(CatalogueMachine catalogue) {
    List<QueueDefinition> all = catalogue.image().queues();
    QueueId queue = all.isEmpty() ? new QueueId(1) : all.get(random.nextInt(all.size())).queue();
    return switch (random.nextInt(8)) {
      case 0 -> new ControlCommand.PauseQueue(queue, random.nextInt(3) * 5_000L);
      case 1 -> new ControlCommand.PauseQueue(queue, ControlCommand.INDEFINITELY);
      case 2 -> new Command.TagQueue(queue, new TreeMap<>(Map.of(RetryBackoff.TAG, "1s..1m")));
      case 3, 4 -> new ControlCommand.DeleteAndKeep(queue, random.nextInt(100));
      case 5 -> new ControlCommand.EraseQueue(queue);
      default -> new ControlCommand.UndeleteQueue(queue, "q" + random.nextInt(60));
    };
  }

  private Command ofPartition(PartitionMachine machine, PartitionStore store) {
    QueueId queue = new QueueId(1 + random.nextInt(5));
    return switch (random.nextInt(8)) {
      case 0, 1 ->
          entries.install(
              queue,
              random.nextInt(8) == 0 ? QueueSettings.DELETED_PREFIX : "",
              random.nextInt(4) == 0,
              random.nextBoolean() ? new RetryBackoff(4_000, 20_000) : null);
      case 2 -> {
        TopicId topic = RandomTopics.topic(random);
        TopicView view = machine.topic(topic);
        yield new TopicCommand.DeleteArchived(
            topic, view == null ? 1 : view.nextBody() - random.nextInt(20));
      }
      default ->
          machine.runningMoveTasks().stream()
              .filter(running -> running.task().filter() != null)
              .findFirst()
              .map(running -> step(running.queue(), running.task(), store))
              .orElseGet(() -> start(queue));
    };
  }

  private Command start(QueueId queue) {
    boolean deletes = random.nextBoolean();
    return new Command.StartMoveTask(
        queue,
        "f" + random.nextInt(1_000),
        deletes ? null : RandomEntries.target(queue.number() < 4 ? 1 : 4),
        0,
        new MoveFilter(
            Samples.text("search"), deletes, random.nextBoolean(), random.nextBoolean(), 0, 0, 0));
  }

  /** The messages with even numbers match. */
  private static Command step(QueueId queue, MoveTask task, PartitionStore store) {
    MoveFilter filter = Objects.requireNonNull(task.filter());
    List<StoredMessage> found =
        store
            .reader()
            .peek(new PeekedRows.Look(queue, false, filter.cursor(), 20, Long.MAX_VALUE))
            .rows()
            .stream()
            .map(PeekedRow::message)
            .filter(message -> message.number() <= task.lastNumber())
            .toList();
    long upTo = found.isEmpty() ? task.lastNumber() : found.getLast().number();
    return new Command.TakeOut(
        queue,
        found.stream()
            .filter(message -> message.number() % 2 == 0)
            .map(
                message -> new ChosenMessage(message.number(), message.group(), task.destination()))
            .toList(),
        filter.takesInFlight(),
        filter.recordsSource(),
        new MoveFilter.Step(task.taskId(), filter.cursor(), upTo, found.size(), List.of(), ""));
  }
}
