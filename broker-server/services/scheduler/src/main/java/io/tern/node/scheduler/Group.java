package io.tern.node.scheduler;

import io.tern.node.metrics.Connector;
import io.tern.node.secrets.Keyring;
import io.tern.node.service.Definition;
import io.tern.node.timers.TimerBatch;
import io.tern.node.timers.TimerOwner;
import io.tern.proto.schedules.StoredGroup;
import io.tern.proto.timers.Delivery;
import io.tern.proto.timers.Route;
import io.tern.proto.timers.Timer;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A schedule group, which owns the timers of its schedules. */
record Group(GroupName name, StoredGroup stored) implements TimerOwner {
  static Group parse(ResourceDefinition resource) {
    ResourceKey key = resource.key();
    return new Group(
        new GroupName(key.region(), key.account(), ServiceDefinitions.name(key)),
        Definition.parse(StoredGroup.parser(), resource));
  }

  /** False for the default group before its first use. */
  boolean isStored() {
    return stored.getPartitions() > 0;
  }

  PartitionId partitionOf(String schedule) {
    return new PartitionId(1 + Math.floorMod(Schedule.hash(schedule), stored.getPartitions()));
  }

  Stream<PartitionId> partitions() {
    return IntStream.rangeClosed(1, stored.getPartitions()).mapToObj(PartitionId::new);
  }

  @Override
  public long id() {
    return stored.getId();
  }

  @Override
  public String arn() {
    return name.arn();
  }

  @Override
  public Map<String, String> tags() {
    return stored.getTagsMap();
  }

  @Override
  public SortedMap<String, String> attributes(Keyring keyring) {
    return Definition.attributesOf(stored, id());
  }

  @Override
  public Connector connector() {
    return new Connector("schedule_group", name.region(), name.account(), name.name());
  }

  @Override
  public void fire(Timer timer, TimerBatch batch) {
    Schedule.of(timer).fire(timer, batch);
  }

  @Override
  public Optional<Route> currentRoute(Delivery delivery, Function<String, Optional<Timer>> timers) {
    return timers.apply(delivery.getSender()).map(timer -> Schedule.stored(timer).getRoute());
  }

  @Override
  public Optional<Route> routeOf(Timer timer) {
    return timer.getName().startsWith(Schedule.COMPLETED)
        ? Optional.empty()
        : Optional.of(Schedule.stored(timer).getRoute());
  }

  @Override
  public boolean isPaused(Timer timer) {
    return !Schedule.isEnabled(Schedule.stored(timer).getSettings());
  }

  @Override
  public List<String> targetsOf(Timer timer) {
    return List.of(Schedule.stored(timer).getRoute().getTarget().getArn());
  }

  @Override
  public OptionalLong dueMillisAfter(Timer timer, long nowMillis) {
    return Schedule.of(timer).recomputedDueMillis(timer, nowMillis);
  }
}
