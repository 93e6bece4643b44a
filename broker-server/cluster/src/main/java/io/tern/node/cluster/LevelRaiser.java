package io.tern.node.cluster;

import io.tern.node.partition.CommandBatcher;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTask;
import io.tern.node.partition.LeaderTerm;
import io.tern.state.Command;
import io.tern.state.FeatureLevel;
import io.tern.state.MembershipCommand.RegisterNode;
import io.tern.state.ReplicatedMachine;
import io.tern.state.Reply;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.catalogue.NodeDefinition;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the level of a new partition, or of old data, with the first commands of a term, so that
 * no request meets old rules. It must join a term before all other components.
 *
 * @param self how this node registers
 * @param clusterLevel the catalogue's level as this node knows it
 */
public record LevelRaiser(RegisterNode self, IntSupplier clusterLevel) implements LeaderComponent {
  private static final Logger LOG = LoggerFactory.getLogger(LevelRaiser.class);

  @Override
  public void join(LeaderTerm term) {
    term.add(
        term.partition().isCatalogue()
            ? new OfCatalogue(term, self)
            : new OfData(term, clusterLevel));
  }

  /**
   * Such a catalogue has no running node of an earlier release, so all nodes are registered with
   * the newest level. Every release decides these commands alike, and then stops at the level.
   */
  private record OfCatalogue(LeaderTerm term, RegisterNode self) implements LeaderTask {
    @Override
    public void begin(ReplicatedMachine machine) {
      if (machine.logic() >= FeatureLevel.OLDEST_SERVED) {
        return;
      }
      int level = FeatureLevel.newest();
      if (machine.logic() > 0) {
        LOG.info(
            "feature level={}: the data is of level {}, and is upgraded without a way back",
            level,
            machine.logic());
      }
      CommandBatcher log = term.batcher();
      for (NodeDefinition node : ((CatalogueMachine) machine).membership().nodes()) {
        var _ =
            log.submit(
                new RegisterNode(node.peer(), node.name(), node.zone(), node.addresses(), level));
      }
      var _ = log.submit(self);
      var _ = log.submit(new Command.AdvanceLogic(level));
    }
  }

  /** A data partition also follows the catalogue before it takes a command. */
  private static final class OfData implements LeaderTask {
    private final LeaderTerm term;
    private final IntSupplier clusterLevel;
    private final AtomicInteger proposed = new AtomicInteger();

    OfData(LeaderTerm term, IntSupplier clusterLevel) {
      this.term = term;
      this.clusterLevel = clusterLevel;
    }

    @Override
    public void begin(ReplicatedMachine machine) {
      proposed.set(machine.logic());
      raiseIfBehind();
    }

    @Override
    public @Nullable CompletableFuture<List<Reply>> prepare(List<Command> commands) {
      raiseIfBehind();
      return null;
    }

    private void raiseIfBehind() {
      int level = Math.max(FeatureLevel.OLDEST_SERVED, clusterLevel.getAsInt());
      int before = proposed.get();
      if (before < level && proposed.compareAndSet(before, level)) {
        var _ = term.batcher().submit(new Command.AdvanceLogic(level));
      }
    }
  }
}
