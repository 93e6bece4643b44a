package io.tern.simulator;

import io.tern.state.Command;
import io.tern.state.LayoutCommand.ReportPart;
import io.tern.state.QueueName;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.catalogue.PartState;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.QueuePart;
import io.tern.state.partition.PartitionMachine;
import io.tern.state.queue.QueueGauge;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The leader's duty to report its closed and idle parts, as {@link io.tern.node.queues.PartUpkeep}
 * does. It reports an empty part at once, so that many reports are outdated when they arrive.
 *
 * @param catalogue takes a report, which may be lost or late
 */
record PartReporter(
    Supplier<@Nullable CatalogueMachine> mirror,
    LedPartition partition,
    Consumer<Command> catalogue,
    Timer timer,
    PlantedBug bug,
    int pace) {
  private static final long ROUND_MILLIS = 500;

  void start() {
    timer.after(ROUND_MILLIS * pace, this::round);
  }

  private void round() {
    SimulatedReplica leader = partition.leader();
    CatalogueMachine known = mirror.get();
    if (known != null && leader != null && leader.up() instanceof PartitionMachine machine) {
      for (String name : Client.names()) {
        QueueDefinition queue = known.queue(new QueueName(Client.ACCOUNT, name));
        if (queue != null) {
          queue.allParts().forEach(part -> look(machine, part, queue.state(part)));
        }
      }
    }
    start();
  }

  private void look(PartitionMachine machine, QueuePart part, PartState state) {
    QueueGauge gauge = machine.gauge(part.queue());
    if (gauge == null) {
      return;
    }
    if (state == PartState.CLOSED && gauge.isEmpty()) {
      catalogue.accept(new ReportPart(part.queue(), /* isEmpty= */ true));
    } else if (state == PartState.IDLE && !gauge.isEmpty()) {
      if (bug != PlantedBug.LATE_MESSAGE_NOT_REPORTED) {
        catalogue.accept(new ReportPart(part.queue(), /* isEmpty= */ false));
      }
    } else if (bug == PlantedBug.CLOSED_PART_CLEARED
        && state == PartState.CLOSED
        && gauge.visible() == 0) {
      partition.ask(BuggedMachine.clearing(part.queue()), _ -> {});
    }
  }
}
