package io.tern.state;

import io.tern.state.partition.PartitionMachine;

/** Machines that have all gates open, as those of a new cluster soon do. */
public final class Newest {
  private Newest() {}

  public static PartitionMachine partition() {
    PartitionImage empty = PartitionMachine.empty().image();
    return PartitionMachine.of(
        new PartitionImage(
            empty.clock(),
            empty.retentionMillis(),
            empty.hash(),
            empty.queues(),
            empty.topics(),
            empty.crossing(),
            FeatureLevel.newest()));
  }
}
