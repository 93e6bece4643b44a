package io.tern.simulator;

import io.tern.state.Command;
import io.tern.state.MemoryPressure;
import io.tern.state.QueueId;
import io.tern.state.Reply;
import io.tern.state.limits.ErrorCode;
import io.tern.state.partition.PartitionMachine;
import io.tern.state.queue.QueueGauge;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Whether a leader takes a command, by the memory of its own node and by what the others said of
 * theirs, as {@link io.tern.node.partition.AdmissionControl} decides it.
 */
final class SimulatedIntake {
  private static final Reply REFUSAL =
      new Reply.Rejected(ErrorCode.REQUEST_THROTTLED, "The memory of the node is full.");

  private final SimulatedMemory memory;
  private final SimulatedReplica replica;

  SimulatedIntake(RaftMember leader) {
    this.memory = leader.node().memory();
    this.replica = leader.replica();
  }

  /**
   * The answer to the command if it is refused, or null when it is taken.
   *
   * @param othersHaveRoom whether all nodes have that answered lately
   */
  @Nullable Reply refusal(Command command, boolean othersHaveRoom) {
    MemoryPressure here = memory.pressure();
    MemoryPressure pressure =
        here == MemoryPressure.NORMAL && !othersHaveRoom ? MemoryPressure.HIGH : here;
    boolean taken =
        command instanceof Command.ReceiveMessages receive
            ? pressure.takesReceive(gauge(receive.queue()).orElse(null))
            : pressure.takes(command, this::gauge);
    if (taken) {
      return null;
    }
    memory.refused();
    return REFUSAL;
  }

  private Optional<QueueGauge> gauge(QueueId queue) {
    return replica.up() instanceof PartitionMachine machine
        ? Optional.ofNullable(machine.gauge(queue))
        : Optional.empty();
  }
}
