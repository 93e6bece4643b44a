package io.tern.node.partition;

import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.raft.Replication;
import io.tern.state.AppliedEntry;
import io.tern.state.Command;
import io.tern.state.EntryTime;
import io.tern.state.PartitionId;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The components of this node's partitions: makes each term with their leader tasks, and finds
 * their calls.
 */
public final class LeaderComponents {
  private final Replication replication;
  private final LeaderPorts ports;
  private final List<LeaderComponent> components;
  private final EntryCounts counts = new EntryCounts();
  private final AtomicLong terms = new AtomicLong();

  /**
   * @param components join each term in this order, so that a later one finds the leader tasks of
   *     the earlier
   */
  public LeaderComponents(
      Replication replication, LeaderPorts ports, List<LeaderComponent> components) {
    this.replication = replication;
    this.ports = ports;
    this.components = List.copyOf(components);
  }

  /** A term that all have joined, and whose time goes on from that of the last entry. */
  public LeaderTerm newTerm(PartitionId partition, EntryTime last) {
    LeaderTerm term =
        new LeaderTerm(
            partition,
            last.queueMillis(),
            entry -> replication.submit(partition, entry),
            () -> replication.reader(partition),
            ports);
    terms.incrementAndGet();
    term.add(counts);
    components.forEach(component -> component.join(term));
    return term;
  }

  public LeaderCalls calls() {
    return new LeaderCalls(
        components.stream().flatMap(component -> component.calls().stream()).toList());
  }

  /** Shows what the runtime itself counts. */
  public void show(NodeMetrics metrics) {
    metrics.counter(MeterName.LEADERSHIPS, terms, AtomicLong::doubleValue);
    metrics.counter(MeterName.BATCHER_ENTRIES, counts.entries, AtomicLong::doubleValue);
    metrics.counter(MeterName.BATCHER_COMMANDS, counts.commands, AtomicLong::doubleValue);
  }

  /** See {@link LeaderComponent#read}. */
  public void read() {
    components.forEach(LeaderComponent::read);
  }

  /** What this node put into logs, in all its terms. */
  private static final class EntryCounts implements LeaderTask {
    private final AtomicLong entries = new AtomicLong();
    private final AtomicLong commands = new AtomicLong();

    @Override
    public void count(List<Command> asked, AppliedEntry entry) {
      entries.incrementAndGet();
      commands.addAndGet(asked.size());
    }
  }
}
