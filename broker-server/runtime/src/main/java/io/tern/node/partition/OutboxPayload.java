package io.tern.node.partition;

import io.tern.state.PartitionId;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.OutboxEntry;
import java.util.Optional;

/**
 * A kind of crossing that waits in the outbox without its content. The component that owns it makes
 * it whole for the {@link OutboxRelay}; crossings that nobody owns travel as they are.
 */
public interface OutboxPayload {

  /** A crossing ready to travel, and at least as many bytes as its content takes. */
  record Whole(Crossing crossing, long bytes) {}

  boolean owns(Crossing crossing);

  /** From memory, quickly and on any thread; empty when it must be read. */
  default Optional<Whole> recall(PartitionId destination, OutboxEntry entry) {
    return Optional.empty();
  }

  /** From the rows, on the pool for disk reads; empty when its row is not there. */
  Optional<Whole> read(PartitionId destination, OutboxEntry entry);

  /** The destination has taken everything up to that number, of whatever kind. */
  default void arrived(PartitionId destination, long upTo) {}
}
