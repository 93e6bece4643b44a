package io.tern.disk;

import io.tern.state.AppliedEntry;
import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.ReplicatedMachine;
import io.tern.state.Reply;
import io.tern.state.partition.PartitionMachine;
import io.tern.state.service.HostedService;
import io.tern.state.service.ServiceMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * What a service gives to the node to have replicated state, and its typed access to that state.
 *
 * @param number identifies the service in logs and on disk; positive and never reused
 * @param level the level from which its commands may enter a log. A service that is added in a
 *     later version needs a new one
 * @param machines makes an empty machine for a data partition
 */
public record ServiceStorage<C, E, R, I>(
    int number,
    FeatureLevel level,
    Function<PartitionId, ServiceMachine<C, E, R, I>> machines,
    ServiceCodec<C, E, R, I> codec) {

  public ServiceStorage {
    if (number < 1 || !FeatureLevel.SERVICES.in(level.level())) {
      throw new IllegalArgumentException(
          "A service needs a positive number and at least the level SERVICES, not "
              + number
              + " and "
              + level
              + ".");
    }
  }

  /** The command as it is sent to a data partition. */
  public Command command(C command) {
    return new Command.ServiceCommand(
        number, codec.onlyFreesSpace(command), codec.encodeCommand(command));
  }

  /**
   * The service's reply to a command.
   *
   * @param failure makes what is thrown if the partition rejected the command
   */
  public R reply(Reply reply, Function<Reply.Rejected, ? extends RuntimeException> failure) {
    if (reply instanceof Reply.Rejected rejected) {
      throw failure.apply(rejected);
    }
    if (reply instanceof Reply.ServiceReply own && own.service() == number) {
      return codec.decodeReply(own.reply());
    }
    throw new IllegalArgumentException("Not a reply of service " + number + ": " + reply);
  }

  /** Whether the encoded command may append to segments. It decodes the whole command. */
  public boolean appendsToSegments(Command.ServiceCommand command) {
    try {
      return !command.onlyFreesSpace()
          && codec.appendsToSegments(codec.decodeCommand(command.command()));
    } catch (RuntimeException undecodable) {
      // The partition rejects it.
      return false;
    }
  }

  /** The service's rows in the store of that reader. */
  public ServiceRows rows(MessageReader reader) {
    return reader.serviceRows(number);
  }

  /** The service's changes in an entry, in order. */
  public List<E> changes(AppliedEntry entry) {
    List<E> changes = new ArrayList<>();
    for (Change change : entry.changes()) {
      if (change instanceof Change.ServiceChange own && own.service() == number) {
        changes.add(unwrap(own));
      }
    }
    return changes;
  }

  /** The service's machine in a data partition. Only for reading, and only on the apply thread. */
  @SuppressWarnings("unchecked") // The machine with this number was made by hostedIn.
  public ServiceMachine<C, E, R, I> machineIn(ReplicatedMachine machine) {
    if (machine instanceof PartitionMachine partition
        && partition.service(number).machine() instanceof EncodingMachine<?, ?, ?, ?> encoding) {
      return (ServiceMachine<C, E, R, I>) encoding.typed();
    }
    throw new IllegalArgumentException("Only data partitions have service " + number + ".");
  }

  /** A new, empty machine, in the form that the partition takes. */
  public HostedService hostedIn(PartitionId partition) {
    return new HostedService(number, level, new EncodingMachine<>(this, machines.apply(partition)));
  }

  @SuppressWarnings("unchecked") // Only this service's machine makes changes with this number.
  E unwrap(Change.ServiceChange change) {
    return (E) change.change();
  }
}
