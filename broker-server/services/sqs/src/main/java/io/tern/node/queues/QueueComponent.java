package io.tern.node.queues;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.partition.PartitionRouter;
import java.util.List;

/**
 * Queues as the runtime sees them: a leader task in each data partition, their calls and their
 * readings.
 */
public final class QueueComponent implements LeaderComponent {
  private final PartitionRouter router;
  private final QueuePorts ports;
  private final QueueReadings readings;

  public QueueComponent(
      QueueRouter queues,
      CatalogueMirror mirror,
      QueueRoutes routes,
      NotificationRendering rendering,
      OldestMessages oldest,
      QueueObserver observer,
      NodeMetrics metrics) {
    this.router = queues.partitions();
    this.ports =
        new QueuePorts(
            routes,
            rendering,
            mirror.keyring(),
            new QueueTraffic(metrics.resourceSamples()),
            new BrowseLane(),
            queues.recorder());
    this.readings =
        new QueueReadings(
            mirror,
            partition -> router.term(partition).map(QueueLeaderTask::of),
            ports.traffic(),
            oldest,
            metrics,
            observer);
    metrics.gauge(MeterName.PARKED_POLLS, () -> queues.parkedPolls() + parkedAtLeaders());
  }

  @Override
  public void join(LeaderTerm term) {
    if (hasQueues(term)) {
      term.add(new QueueLeaderTask(term, ports));
    }
  }

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return QueueCalls.ALL;
  }

  @Override
  public void read() {
    readings.read();
  }

  private int parkedAtLeaders() {
    return router.leading().stream()
        .filter(QueueComponent::hasQueues)
        .mapToInt(term -> QueueLeaderTask.of(term).parkedPolls())
        .sum();
  }

  private static boolean hasQueues(LeaderTerm term) {
    return !term.partition().isCatalogue();
  }
}
