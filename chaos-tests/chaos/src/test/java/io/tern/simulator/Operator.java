package io.tern.simulator;

import io.tern.simulator.Client.Acknowledged;
import io.tern.simulator.Client.Known;
import io.tern.state.Command;
import io.tern.state.FeatureLevel;
import io.tern.state.LayoutCommand.MoveQueue;
import io.tern.state.LayoutCommand.PinQueue;
import io.tern.state.MembershipCommand.AddPartitions;
import io.tern.state.MembershipCommand.RegisterNode;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.Reply;
import io.tern.state.catalogue.NodeAddresses;
import io.tern.state.catalogue.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Someone who upgrades the catalogue, and then moves, widens and narrows standard queues, as an
 * operator or as the planner. Any step of a move may be the last one.
 */
final class Operator {
  /** Two can move one queue to different places at the same time. */
  static final int COUNT = 2;

  private static final int UPGRADE_MILLIS = 10_000;
  private static final int PAUSE_MILLIS = 2_000;

  /** One history in so many packs its new queues after the upgrade. The others scatter them. */
  private static final int PACKED_ONES = 3;

  private final Door door;
  private final Timer timer;
  private final Random random;
  private final Acknowledged acknowledged;
  private final int pace;
  private final Conversation conversation;
  private final List<Command> upgrade = new ArrayList<>();
  private @Nullable MoveQueue unfinished;

  Operator(Door door, Timer timer, Random random, Acknowledged acknowledged, int pace) {
    this.door = door;
    this.timer = timer;
    this.random = random;
    this.acknowledged = acknowledged;
    this.pace = pace;
    this.conversation = new Conversation(door, timer, random, pace, this::next);
  }

  /** Goes on until the trouble ends. */
  void start(long seed) {
    NodeAddresses addresses = new NodeAddresses("n1:1", "n1:2", "");
    upgrade.add(new RegisterNode(new PeerId("n1"), "n1", "a", addresses, FeatureLevel.newest()));
    upgrade.add(new Command.AdvanceLogic(FeatureLevel.newest()));
    if (seed % PACKED_ONES != 0) {
      upgrade.add(new AddPartitions(door.dataPartitions()));
    }
    timer.after((long) pace * random.nextInt(UPGRADE_MILLIS), this::next);
  }

  private void next() {
    if (!door.isTroubled()) {
      return;
    }
    if (!upgrade.isEmpty()) {
      ask(upgrade.getFirst());
    } else if (unfinished != null && random.nextInt(8) > 0) {
      ask(unfinished);
    } else {
      unfinished = null;
      timer.after((long) pace * random.nextInt(PAUSE_MILLIS), this::begin);
    }
  }

  private void begin() {
    List<Known> used =
        acknowledged.queues.reversed().stream()
            .limit(Client.USED_QUEUES)
            .filter(known -> !known.isFifo())
            .toList();
    if (used.isEmpty() || !door.isTroubled()) {
      next();
      return;
    }
    QueueId queue = used.get(random.nextInt(used.size())).queue().whole();
    if (random.nextInt(5) == 0) {
      ask(new PinQueue(queue, random.nextInt(4) == 0));
      return;
    }
    List<PartitionId> partitions =
        Stream.generate(() -> new PartitionId(1 + random.nextInt(door.dataPartitions())))
            .limit(1 + random.nextInt(door.dataPartitions()))
            .toList();
    unfinished = new MoveQueue(queue, partitions, "", random.nextBoolean());
    ask(unfinished);
  }

  private void ask(Command command) {
    conversation.ask(
        PartitionId.CATALOGUE,
        command,
        (_, reply) -> {
          if (!(reply instanceof Reply.Rejected)) {
            upgrade.remove(command);
          }
          if (command.equals(unfinished) && !(reply instanceof Reply.DefinitionTaken)) {
            unfinished = null;
          }
        });
  }
}
