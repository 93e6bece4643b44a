package io.tern.state.catalogue;

import io.tern.state.Change;
import io.tern.state.Decision;
import io.tern.state.Effect;
import io.tern.state.PartitionId;
import io.tern.state.Rejections;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionChange;
import io.tern.state.TopicDefinitionCommand.RemoveResource;
import io.tern.state.crossing.OutboxRules;
import io.tern.state.crossing.ServiceCrossing;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.ServiceLimits;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Places the definitions of services and notifies their partitions; called by {@link
 * ResourceRules}.
 */
final class ServiceDefinitionRules {
  private ServiceDefinitionRules() {}

  /**
   * Decides a put that has passed the revision check.
   *
   * @param known the definition that it replaces
   */
  static Decision put(
      CatalogueView state, ResourceDefinition asked, @Nullable ResourceDefinition known) {
    ResourceKey key = asked.key();
    if (ServiceDefinitions.service(key) == 0) {
      return Rejections.of(
          ErrorCode.INVALID_PARAMETER_VALUE,
          "The name of a service's definition must begin with the service's number and a slash.");
    }
    if (known != null && state.rules().comparesDefinitionIds()) {
      String id = ServiceDefinitions.ID;
      if (!Objects.equals(known.attributes().get(id), asked.attributes().get(id))) {
        return Decision.reply(new Reply.Outdated());
      }
      if (asked.attributes().containsKey(ServiceDefinitions.REMOVE)) {
        return ResourceRules.remove(state, new RemoveResource(key));
      }
    }
    if (crossing(asked).bytes() > ServiceLimits.DEFINITION_BYTES) {
      return Rejections.of(ErrorCode.INVALID_PARAMETER_VALUE, "The definition is too large.");
    }
    SortedMap<String, String> attributes = new TreeMap<>(asked.attributes());
    boolean asksForPartition = attributes.remove(ServiceDefinitions.PARTITION) != null;
    PartitionId home = known == null ? null : ServiceDefinitions.partition(known).orElse(null);
    if (known == null && asksForPartition) {
      if (state.dataPartitions() == 0) {
        return Rejections.of(ErrorCode.SERVICE_UNAVAILABLE, "The cluster is not initialized yet.");
      }
      home = state.emptiestPartition();
    }
    if (home != null) {
      attributes.put(ServiceDefinitions.PARTITION, Integer.toString(home.number()));
    }
    ResourceDefinition next =
        new ResourceDefinition(
            key, asked.revision(), Collections.unmodifiableSortedMap(attributes));
    Change change = new TopicDefinitionChange.ResourceDefined(next);
    return home == null
        ? Decision.done(List.of(change))
        : handOver(state, home, change, crossing(next));
  }

  /** Removes a definition that is placed on that partition. */
  static Decision remove(CatalogueView state, ResourceKey key, PartitionId home) {
    return handOver(
        state,
        home,
        new TopicDefinitionChange.ResourceUndefined(key),
        new ServiceCrossing.Removed(ServiceDefinitions.service(key), name(key)));
  }

  private static Decision handOver(
      CatalogueView state, PartitionId home, Change change, ServiceCrossing crossing) {
    if (state.crossing().isFull(home)) {
      return Rejections.of(ErrorCode.THROTTLED, "Too many definitions wait for the partition.");
    }
    Change.OutboxAppended appended = OutboxRules.append(state.crossing(), home, crossing);
    return new Decision(
        new Reply.HandedOver(home, appended.number()),
        List.of(change, appended),
        List.of(new Effect.OutboxGrew(home)));
  }

  static ServiceCrossing crossing(ResourceDefinition definition) {
    ResourceKey key = definition.key();
    return new ServiceCrossing.Defined(
        ServiceDefinitions.service(key), name(key), definition.revision(), definition.attributes());
  }

  private static ServiceCrossing.Name name(ResourceKey key) {
    return new ServiceCrossing.Name(key.region(), key.account(), key.name());
  }
}
