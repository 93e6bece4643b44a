package io.tern.simulator;

import com.google.protobuf.ByteString;
import io.tern.proto.cluster.LogSlot;
import java.util.List;

/**
 * The committed logs of one simulated cluster, after all its faults and with clocks that differ by
 * minutes. For tests that replay them.
 *
 * @param partitions by number
 */
public record SimulatedLogs(List<List<Slot>> partitions) {
  /**
   * One entry.
   *
   * @param trueMillis when it was made, by the simulation's own clock
   * @param hash of the partition after it
   */
  public record Slot(LogSlot logged, long trueMillis, long hash) {
    static Slot of(Logged logged, long hash) {
      ByteString data = ByteString.copyFrom(logged.bytes().array());
      return new Slot(
          LogSlot.newBuilder().setTerm(logged.term()).setData(data).build(),
          logged.stampedMillis(),
          hash);
    }
  }

  public static SimulatedLogs of(long seed) {
    ClusterSimulation simulation = new ClusterSimulation(seed, PlantedBug.NONE, null);
    var _ = simulation.run();
    return new SimulatedLogs(simulation.groups().stream().map(RaftGroup::slots).toList());
  }
}
