package io.tern.simulator;

import io.tern.simulator.Client.Acknowledged;
import io.tern.simulator.Client.Known;
import io.tern.state.Bytes;
import io.tern.state.ChosenMessage;
import io.tern.state.Command;
import io.tern.state.ControlCommand;
import io.tern.state.MoveTarget;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.catalogue.DeletedQueue;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.queue.MoveFilter;
import io.tern.state.queue.MoveTask;
import io.tern.state.queue.QueueView;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Someone who pauses, deletes and undeletes the queues that clients use, and moves some of their
 * messages.
 */
final class OnCall {
  /** One history in so many has somebody on call. */
  static final int HISTORIES = 3;

  private static final int PAUSE_MILLIS = 3_000;

  private final Door door;
  private final Timer timer;
  private final Random random;
  private final Acknowledged acknowledged;
  private final int pace;
  private final Conversation conversation;

  OnCall(Door door, Timer timer, long seed, Acknowledged acknowledged, int pace) {
    this.door = door;
    this.timer = timer;
    this.random = new Random(seed);
    this.acknowledged = acknowledged;
    this.pace = pace;
    this.conversation = new Conversation(door, timer, random, pace, this::start);
  }

  /** Goes on until the trouble ends. */
  void start() {
    if (door.isTroubled()) {
      timer.after((long) pace * random.nextInt(PAUSE_MILLIS), this::act);
    }
  }

  private void act() {
    List<Known> used = acknowledged.queues.reversed().stream().limit(Client.USED_QUEUES).toList();
    if (used.isEmpty() || !door.isTroubled()) {
      start();
      return;
    }
    Known known = used.get(random.nextInt(used.size()));
    QueueId queue = known.queue().whole();
    Command command =
        switch (random.nextInt(12)) {
          case 0, 1 -> new ControlCommand.PauseQueue(queue, ControlCommand.INDEFINITELY);
          case 2, 3 -> new ControlCommand.PauseQueue(queue, 0);
          case 4, 5 -> new ControlCommand.DeleteAndKeep(queue, 1);
          case 6, 7, 8 -> new ControlCommand.UndeleteQueue(queue, known.name());
          case 9 -> new ControlCommand.EraseQueue(queue);
          default -> filteredMove(known, used.get(random.nextInt(used.size())));
        };
    conversation.ask(
        command instanceof ControlCommand ? PartitionId.CATALOGUE : known.partition(),
        command,
        (_, _) -> {});
  }

  private Command filteredMove(Known from, Known to) {
    boolean deletes = from.isFifo() != to.isFifo();
    MoveTarget target =
        deletes
            ? null
            : new MoveTarget(to.queue(), to.partition(), new QueueName(Client.ACCOUNT, to.name()));
    return new Command.StartMoveTask(
        from.queue(),
        "task-" + ++acknowledged.tasks,
        target,
        0,
        new MoveFilter(Bytes.EMPTY, deletes, false, false, 0, 0, 0));
  }

  /** The next step of such a task, which takes the messages with even numbers. */
  static Command step(QueueView queue, MoveTask task, MoveFilter filter) {
    long upTo = Math.min(filter.cursor() + 20, task.lastNumber());
    List<ChosenMessage> chosen = new ArrayList<>();
    for (long number = (filter.cursor() + 2) / 2 * 2; number <= upTo; number += 2) {
      for (String group : queue.settings().fifo() ? Client.GROUPS : List.of("")) {
        chosen.add(new ChosenMessage(number, group, task.destination()));
      }
    }
    return new Command.TakeOut(
        queue.queue(),
        chosen,
        false,
        false,
        new MoveFilter.Step(task.taskId(), filter.cursor(), upTo, 0, List.of(), ""));
  }

  /** What lets clients receive the queue's messages again, if anything is needed. */
  static Stream<Command> repairs(QueueDefinition queue) {
    String name =
        "back-"
            + queue.queue().number()
            + (queue.attributes().containsKey("FifoQueue") ? ".fifo" : "");
    if (DeletedQueue.isDeleted(queue)) {
      return Stream.of(new ControlCommand.UndeleteQueue(queue.queue(), name));
    }
    return queue.pausedUntilMillis() > 0
        ? Stream.of(new ControlCommand.PauseQueue(queue.queue(), 0))
        : Stream.of();
  }
}
