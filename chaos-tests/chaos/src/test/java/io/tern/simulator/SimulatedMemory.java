package io.tern.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.HeldBytes;
import io.tern.state.MemoryPressure;
import java.util.ArrayList;
import java.util.List;

/**
 * What the indexes of one node's replicas take of its heap together, and how much room there is.
 * Leaders ask before something enters a log.
 */
final class SimulatedMemory {

  /** Those who talk with a {@link ClusterSimulation}, each with one request at a time. */
  private static final int USERS = 6 + Operator.COUNT;

  /** The most that one request brings: a queue in two parts, and what carries them there. */
  private static final long REQUEST_BYTES =
      2L * (HeldBytes.DEFINITION + HeldBytes.CROSSING + HeldBytes.QUEUE);

  /** What was taken before a leader could know that there is no room. */
  private static final long UNDER_WAY_BYTES = USERS * REQUEST_BYTES;

  private final int node;
  private final long limitBytes;
  private final List<SimulatedReplica> replicas = new ArrayList<>();
  private int refusals;

  SimulatedMemory(int node, long limitBytes) {
    this.node = node;
    this.limitBytes = limitBytes;
  }

  void add(SimulatedReplica replica) {
    replicas.add(replica);
  }

  long heldBytes() {
    return replicas.stream().mapToLong(SimulatedReplica::heldBytes).sum();
  }

  MemoryPressure pressure() {
    return MemoryPressure.of(heldBytes(), limitBytes);
  }

  /** A leader on this node refused something. */
  void refused() {
    refusals++;
  }

  int refusals() {
    return refusals;
  }

  /** The limit, the reserve for receives and arrivals, and what was under way; never more. */
  void check() {
    assertThat(heldBytes())
        .as("node %s holds more than its memory: limit %s", node, limitBytes)
        .isLessThanOrEqualTo(limitBytes + limitBytes / 5 + UNDER_WAY_BYTES);
  }
}
