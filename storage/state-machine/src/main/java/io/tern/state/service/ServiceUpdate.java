package io.tern.state.service;

import io.tern.state.Command;
import io.tern.state.PartitionId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The changes that a {@link ServiceMachine} decided, and the commands and messages that it sends.
 */
public record ServiceUpdate<C, E>(List<E> changes, List<Send<C>> sends, List<Enqueue<E>> messages) {
  /**
   * A message for a queue of this partition. It is decided like a client's, in the same log entry
   * and after the changes. To reach a queue elsewhere, send a command to its partition.
   *
   * @param outcome decides the service's change, given whether the queue has taken the message
   */
  public record Enqueue<E>(Command.SendMessage message, Function<Boolean, E> outcome) {}

  /**
   * A command for the same service in a data partition, which must exist. It goes through the
   * outbox, and is decided there once and in order.
   */
  public record Send<C>(PartitionId destination, C command) {}

  public static <C, E> ServiceUpdate<C, E> none() {
    return of(List.of());
  }

  public static <C, E> ServiceUpdate<C, E> of(List<E> changes) {
    return new ServiceUpdate<>(changes, List.of(), List.of());
  }

  /** The same update with one more command to send. */
  public ServiceUpdate<C, E> andSend(PartitionId destination, C command) {
    List<Send<C>> more = new ArrayList<>(sends);
    more.add(new Send<>(destination, command));
    return new ServiceUpdate<>(changes, more, messages);
  }
}
