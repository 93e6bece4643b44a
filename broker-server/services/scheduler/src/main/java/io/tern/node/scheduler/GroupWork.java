package io.tern.node.scheduler;

import io.tern.node.timers.TimerRoutes;
import io.tern.node.timers.TimerWork;
import io.tern.node.timers.Timers;
import io.tern.proto.console.ResourceRoute;
import io.tern.proto.console.ResourceSummary;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;

/**
 * Schedule groups as connectors. Schedules with the same target and dead-letter queue are one
 * route.
 */
record GroupWork(Timers timers, Groups groups) implements TimerWork<Group> {
  @Override
  public List<Group> all() {
    return groups.all();
  }

  @Override
  public String item() {
    return "occurrence";
  }

  @Override
  public List<ResourceRoute> routes(Group group) {
    return timers.routes().of(group.id());
  }

  @Override
  public boolean knowsAllRoutes(Group group) {
    return timers.routes().isComplete(group.id(), group.partitions());
  }

  @Override
  public void describe(Group group, ResourceSummary.Builder summary) {
    summary.setSource(TimerRoutes.SOURCE);
  }

  @Override
  public boolean maySee(Group group, String sender, BiPredicate<String, String> allows) {
    return allows.test("scheduler:GetSchedule", group.name().scheduleArn(sender));
  }

  @Override
  public CompletableFuture<Void> refresh() {
    return timers.routes().refresh(all().stream().flatMap(Group::partitions).distinct());
  }

  @Override
  public long changes() {
    return timers.routes().changes();
  }
}
