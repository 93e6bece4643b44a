package io.tern.node;

import io.tern.disk.AppliedIndex;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.partition.PartitionRouter;
import io.tern.node.raft.TermListener;
import io.tern.state.AppliedEntry;
import io.tern.state.Command;
import io.tern.state.EntryTime;
import io.tern.state.PartitionId;
import io.tern.state.ReplicatedMachine;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and ends the leader tasks of a leader as terms come and go, and keeps the catalogue's
 * mirror up to date. Called by replication, mostly on the apply threads.
 */
final class LeaderTaskRunner implements TermListener {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderTaskRunner.class);

  /** Makes the leader tasks of one term. */
  @FunctionalInterface
  interface TermFactory {
    LeaderTerm begin(PartitionId partition, EntryTime last);
  }

  private record Running(long number, LeaderTerm leaderTasks) {}

  private final CatalogueMirror mirror;
  private final PartitionRouter router;
  private final TermFactory terms;
  private final Map<PartitionId, Running> running = new ConcurrentHashMap<>();

  LeaderTaskRunner(CatalogueMirror mirror, PartitionRouter router, TermFactory terms) {
    this.mirror = mirror;
    this.router = router;
    this.terms = terms;
  }

  static void ruleFailed(Command command, RuntimeException failure) {
    LOG.error("a rule failed command={}", command.getClass().getSimpleName(), failure);
  }

  @Override
  public void machineOpened(PartitionId partition, AppliedIndex index, ReplicatedMachine machine) {
    if (partition.isCatalogue()) {
      mirror.reaches(index.index());
      mirror.opened(machine);
    }
  }

  @Override
  public void termBegan(
      PartitionId partition, long term, EntryTime last, ReplicatedMachine machine) {
    LOG.info("leading partition={} term={}", partition.number(), term);
    LeaderTerm leaderTasks = terms.begin(partition, last);
    running.put(partition, new Running(term, leaderTasks));
    leaderTasks.begin(machine);
    router.lead(partition, leaderTasks);
  }

  @Override
  public void entryApplied(
      PartitionId partition,
      AppliedIndex index,
      EntryTime time,
      AppliedEntry entry,
      ReplicatedMachine machine) {
    if (partition.isCatalogue()) {
      mirror.reaches(index.index());
      mirror.entryApplied(entry);
    }
    Running now = running.get(partition);
    if (now != null) {
      now.leaderTasks().entryApplied(entry, machine);
    }
  }

  @Override
  public void leaderChanged(PartitionId partition, String leader) {
    router.leaderChanged(partition, leader);
  }

  @Override
  public void termEnded(PartitionId partition, long term) {
    Running last = running.get(partition);
    if (last != null && last.number() == term && running.remove(partition, last)) {
      LOG.info("following partition={} term={}", partition.number(), term);
      router.follow(partition);
      last.leaderTasks().close();
    }
  }
}
