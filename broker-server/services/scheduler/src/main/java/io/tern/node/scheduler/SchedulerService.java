package io.tern.node.scheduler;

import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.api.ResourceResolver;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.service.MetricSet;
import io.tern.node.service.NodeContext;
import io.tern.node.service.ResourceType;
import io.tern.node.service.Service;
import io.tern.node.targets.DeadLetter;
import io.tern.node.timers.Timers;
import io.tern.proto.timers.Delivery;
import io.tern.protocols.RequestConstraints;
import io.tern.protocols.ServiceWire;
import io.tern.state.Bytes;
import java.util.List;

/**
 * EventBridge Scheduler. Only groups are declared as resources, because no node has all schedules.
 */
public final class SchedulerService implements Service {
  static final int NUMBER = 8;

  private final ServiceWire wire = SchedulerProtocol.wire();
  private final NodeContext node;
  private final Timers timers;
  private final Groups groups;
  private final ScheduleStore store;

  public SchedulerService(NodeContext node, Timers timers) {
    this.node = node;
    this.timers = timers;
    this.groups = new Groups(node);
    this.store = new ScheduleStore(timers);
    timers.addOwners(groups);
    timers.counts().report(Group.class, SchedulerMetrics.SUMS);
  }

  /** The delivery that redrives a schedule's dead letter. It blocks. */
  public Delivery redelivery(DeadLetter letter) {
    return new ScheduleRedrive(node, groups, store).redelivery(letter);
  }

  @Override
  public ServiceWire wire() {
    return wire;
  }

  @Override
  public List<ResourceType<?>> resourceTypes() {
    return List.of(new ResourceType<>(GroupName.TYPE, groups::list, new GroupWork(timers, groups)));
  }

  @Override
  public ResourceResolver resolver() {
    return new SchedulerResolver(groups, timers);
  }

  @Override
  public List<LeaderComponent> components() {
    return List.of(store);
  }

  @Override
  public List<MetricSet> metricSets() {
    return new SchedulerMetrics(groups).declare();
  }

  @Override
  public OperationHandlers operations(RequestAuthorizer authorizer, Bytes clusterKey) {
    OperationHandlers handlers = new OperationHandlers(wire.table().service());
    groups.addTo(handlers);
    new ScheduleApi(node, timers, groups, store, new ScheduleChecks(node, authorizer))
        .addTo(handlers);
    new ScheduleLists(node, groups, store, authorizer).addTo(handlers);
    return handlers.validated(new RequestConstraints(wire.table()));
  }
}
