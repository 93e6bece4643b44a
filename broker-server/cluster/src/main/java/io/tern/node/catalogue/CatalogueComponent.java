package io.tern.node.catalogue;

import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTask;
import io.tern.node.partition.LeaderTerm;
import io.tern.state.Command;
import io.tern.state.MembershipCommand.AddPartitions;
import io.tern.state.ReplicatedMachine;
import io.tern.state.catalogue.CatalogueMachine;
import java.util.List;
import java.util.function.Supplier;

/**
 * The catalogue as the runtime sees it: its first leader founds the cluster, and none takes new
 * definitions while memory is short.
 *
 * @param founding what a cluster that this node founds agrees on
 * @param fixesPartitions whether the operator has chosen the number of partitions
 */
public record CatalogueComponent(
    Supplier<Command.InitializeCluster> founding, boolean fixesPartitions)
    implements LeaderComponent {

  @Override
  public void join(LeaderTerm term) {
    if (term.partition().isCatalogue()) {
      // A definition is in force, and its caller answered, when its crossing is settled.
      term.relay().settleAtOnce();
      term.add(new Duty(term, founding, fixesPartitions));
      term.add(new CatalogueAdmission(term.admission()::pressure));
      term.add(new OptOutQuota(term));
    }
  }

  private record Duty(
      LeaderTerm term, Supplier<Command.InitializeCluster> founding, boolean fixesPartitions)
      implements LeaderTask {
    @Override
    public void begin(ReplicatedMachine machine) {
      if (((CatalogueMachine) machine).dataPartitions() == 0) {
        Command.InitializeCluster initialize = founding.get();
        // In one entry, because the choice decides where the very first queue goes.
        var _ =
            term.execute(
                List.of(
                    initialize, new AddPartitions(initialize.dataPartitions(), !fixesPartitions)));
      }
    }
  }
}
