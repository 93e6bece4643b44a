package io.tern.node.cluster;

import io.tern.node.catalogue.KnownCluster;
import io.tern.state.MembershipCommand.AddPartitions;
import io.tern.state.PartitionId;
import io.tern.state.placement.ClusterView;
import io.tern.state.placement.PlacementLimits;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds partitions as nodes are added, unless an operator has chosen their number. It is a part of
 * the {@link Controller}'s round.
 */
final class PartitionGrowth {
  private static final Logger LOG = LoggerFactory.getLogger(PartitionGrowth.class);

  private final Controller.Ports ports;
  private CompletableFuture<?> asking = CompletableFuture.completedFuture(null);

  PartitionGrowth(Controller.Ports ports) {
    this.ports = ports;
  }

  /** Never waits. After a failure, the next round finds the same difference. */
  void round(KnownCluster known, ClusterView view) {
    if (!asking.isDone()) {
      return;
    }
    int partitions = known.dataPartitions();
    switch (view.settings().partitions()) {
      case UNDECIDED -> {
        // In the releases that recorded no choice, only an operator could add partitions.
        boolean isChosen =
            ports.lifecycle().choosesPartitions() || known.membership().addedPartitions() > 0;
        ask(new AddPartitions(partitions, !isChosen));
      }
      case AUTOMATIC -> {
        int wanted = PlacementLimits.DEFAULT.automaticPartitions(view);
        if (ports.lifecycle().choosesPartitions()) {
          // A restored cluster has the choice of its backup.
          ask(new AddPartitions(partitions, false));
        } else if (wanted > partitions) {
          LOG.info("adding partitions for new nodes total={}", wanted);
          ask(new AddPartitions(wanted, true));
        }
      }
      case FIXED -> {}
    }
  }

  private void ask(AddPartitions command) {
    asking = ports.sender().send(PartitionId.CATALOGUE, command);
  }
}
