package io.tern.node.applications;

import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.dynamodb.LeaseTables;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.service.AlertRule;
import io.tern.node.service.RepeatedTask;
import io.tern.node.service.Service;
import io.tern.node.streams.Streams;
import io.tern.state.Bytes;
import java.util.List;

/**
 * Consumer lag and resets, wired together. This stores nothing: it reads the checkpoints that
 * applications keep in lease tables, and compares them with the streams.
 */
public final class Applications implements Service, LeaderComponent {
  private final ApplicationFinder finder;
  private final LagMeters meters;

  public Applications(Streams streams) {
    this.finder = new ApplicationFinder(streams, new LeaseTables(streams.node()));
    this.meters = new LagMeters(finder);
  }

  /** The handlers of its operations, which belong to the console's API. */
  @Override
  public OperationHandlers operations(RequestAuthorizer authorizer, Bytes clusterKey) {
    return new ApplicationApi(finder, authorizer).handlers();
  }

  @Override
  public List<AlertRule> alerts() {
    return LagMetric.ALERTS;
  }

  @Override
  public List<LeaderComponent> components() {
    return List.of(this);
  }

  @Override
  public void join(LeaderTerm term) {
    if (term.partition().isCatalogue()) {
      term.add(
          new RepeatedTask(
              finder.streams().node().timer(), LagLimits.CHECK_MILLIS, meters::measureIfDue));
    }
  }

  @Override
  public void read() {
    meters.show();
  }
}
