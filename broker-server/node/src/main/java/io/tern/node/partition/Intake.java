package io.tern.node.partition;

import io.tern.node.queues.QueueGauges;
import io.tern.node.raft.NodeMemory;
import io.tern.state.Command;
import io.tern.state.Reply;
import io.tern.state.Room;
import io.tern.state.TopicCommand;
import io.tern.state.limits.ErrorCode;
import io.tern.state.queue.QueueGauge;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether a partition takes what is new. Closed while the disks of its replicas are full, or the
 * memory of a node that has one.
 */
public final class Intake {

  /** What is known of the partition's replicas. */
  public enum State {
    OPEN("", ErrorCode.SERVICE_UNAVAILABLE),
    DISK_FULL("the disks of its replicas are full", ErrorCode.SERVICE_UNAVAILABLE),
    MEMORY_FULL("the memory of a node with a replica is full", ErrorCode.REQUEST_THROTTLED);

    private final String cause;
    private final ErrorCode code;

    State(String cause, ErrorCode code) {
      this.cause = cause;
      this.code = code;
    }

    /** Why nothing is taken, as a part of a sentence. */
    public String cause() {
      return cause;
    }
  }

  private static final Reply DISK_REFUSAL =
      new Reply.Rejected(
          State.DISK_FULL.code,
          "The disks are full: no messages are taken until some are deleted.");
  private static final Reply.Rejected MEMORY_REFUSAL =
      new Reply.Rejected(
          State.MEMORY_FULL.code,
          "The memory of the node is full: nothing new is taken until messages are deleted.");

  private final NodeMemory memory;
  private volatile State state = State.OPEN;

  Intake(NodeMemory memory) {
    this.memory = memory;
  }

  void is(State newState) {
    state = newState;
  }

  /** The answers to the commands if they are refused, or null when they are taken. */
  @Nullable List<Reply> refusal(List<Command> commands, QueueGauges gauges) {
    Room room = room();
    if (state == State.DISK_FULL && commands.stream().anyMatch(Intake::isMessage)) {
      return Collections.nCopies(commands.size(), DISK_REFUSAL);
    }
    return room == Room.ENOUGH || commands.stream().allMatch(c -> room.takes(c, gauges::find))
        ? null
        : Collections.nCopies(commands.size(), MEMORY_REFUSAL);
  }

  private static boolean isMessage(Command command) {
    return command instanceof Command.SendMessage || command instanceof TopicCommand.Publish;
  }

  /** The answer to a receive if it is refused, or null when it is taken. */
  Reply.@Nullable Rejected refusal(@Nullable QueueGauge gauge) {
    return room().takesReceive(gauge) ? null : MEMORY_REFUSAL;
  }

  /** The smaller of what there is here and what the other nodes say. */
  private Room room() {
    Room here = memory.room();
    return state == State.MEMORY_FULL && here == Room.ENOUGH ? Room.LITTLE : here;
  }
}
