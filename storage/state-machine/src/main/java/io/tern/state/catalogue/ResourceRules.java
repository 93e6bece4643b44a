package io.tern.state.catalogue;

import io.tern.state.Change;
import io.tern.state.Decision;
import io.tern.state.PartitionId;
import io.tern.state.RecipientChange;
import io.tern.state.Rejections;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionChange.ResourceDefined;
import io.tern.state.TopicDefinitionChange.ResourceUndefined;
import io.tern.state.TopicDefinitionChange.SigningKeyAdded;
import io.tern.state.TopicDefinitionCommand.AddSigningKey;
import io.tern.state.TopicDefinitionCommand.ChangeResources;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.TopicDefinitionCommand.RemoveResource;
import io.tern.state.TopicDefinitionCommand.ResourceStep;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import io.tern.state.limits.PushLimits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Decides what becomes of resources and of signing keys; called by the catalogue's machine. */
final class ResourceRules {
  private ResourceRules() {}

  static Decision put(CatalogueView state, PutResource command) {
    ResourceDefinition known = state.topics().resource(command.key());
    long revision = known == null ? 0 : known.revision();
    if (revision != command.expectedRevision() || isOrphan(state, command.key())) {
      return Decision.reply(new Reply.Outdated());
    }
    if (known == null && state.topics().resources() >= Limits.RESOURCES) {
      return Rejections.of(
          ErrorCode.THROTTLED, "The cluster has reached its maximum number of resources.");
    }
    ResourceDefinition next =
        new ResourceDefinition(
            command.key(),
            revision + 1,
            Collections.unmodifiableSortedMap(new TreeMap<>(command.attributes())));
    if (command.key().application() != null && state.rules().hasSubscriberLists()) {
      List<Change> changes = ListRules.stored(next);
      return known != null && known.attributes().equals(next.attributes())
          ? Decision.done(changes)
          : withEvent(
              state, known == null ? "EndpointCreated" : "EndpointUpdated", next.key(), changes);
    }
    return command.key().kind() == ResourceKind.SERVICE_DEFINITION
        ? ServiceDefinitionRules.put(state, next, known)
        : Decision.done(List.of(new ResourceDefined(next)));
  }

  /** Whether it is an endpoint whose application was removed meanwhile. */
  private static boolean isOrphan(CatalogueView state, ResourceKey key) {
    @Nullable ResourceKey application = key.application();
    return application != null && state.topics().resource(application) == null;
  }

  static Decision remove(CatalogueView state, RemoveResource command) {
    List<Change> changes = new ArrayList<>();
    ResourceDefinition known = state.topics().resource(command.key());
    if (known != null) {
      Optional<PartitionId> home = ServiceDefinitions.partition(known);
      if (home.isPresent()) {
        return ServiceDefinitionRules.remove(state, command.key(), home.get());
      }
      changes.add(new ResourceUndefined(command.key()));
      if (state.rules().hasSubscriberLists()
          && (command.key().application() != null
              || command.key().kind() == ResourceKind.PLATFORM_APPLICATION)) {
        changes.add(new RecipientChange.EndpointsRemoved(command.key()));
      }
    }
    if (command.key().kind() == ResourceKind.PLATFORM_APPLICATION) {
      for (ResourceDefinition endpoint : state.topics().endpoints(command.key())) {
        changes.add(new ResourceUndefined(endpoint.key()));
      }
    }
    return known == null
        ? Decision.done(changes)
        : withEvent(state, "EndpointDeleted", command.key(), changes);
  }

  /** Adds an event if the resource is an endpoint whose application has a topic for it. */
  private static Decision withEvent(
      CatalogueView state, String type, ResourceKey endpoint, List<Change> changes) {
    ResourceKey key = endpoint.application();
    ResourceDefinition application = key == null ? null : state.topics().resource(key);
    if (application == null
        || EndpointEvent.topicArn(application, type).isEmpty()
        || !state.rules().recordsEndpointEvents()) {
      return Decision.done(changes);
    }
    SortedMap<ResourceKey, ResourceDefinition> waiting = state.topics().events(application.key());
    long number = waiting.isEmpty() ? 0 : EndpointEvent.number(waiting.lastKey()) + 1;
    boolean areManyWaiting =
        state.rules().limitsAllEndpointEvents()
            && state.topics().waitingEvents() >= PushLimits.WAITING_EVENTS;
    int most = areManyWaiting ? PushLimits.LEAST_WAITING_EVENTS : PushLimits.WAITING_EVENTS;
    if (number > 0 && number - EndpointEvent.number(waiting.firstKey()) >= most) {
      return Rejections.of(
          ErrorCode.THROTTLED,
          "Too many events of the platform application are waiting for their topics.");
    }
    String topic = EndpointEvent.topicArn(application, type);
    // No longer text is a topic's ARN, and each event has a copy.
    topic = topic.substring(0, Math.min(topic.length(), PushLimits.EVENT_TOPIC_CHARACTERS));
    EndpointEvent event = new EndpointEvent(type, endpoint, topic, state.clock().wallMillis());
    List<Change> all = new ArrayList<>(changes);
    all.add(new ResourceDefined(event.stored(EndpointEvent.key(application.key(), number))));
    return Decision.done(all);
  }

  /** Decides every step against the same state, which is right because their keys differ. */
  static Decision change(CatalogueView state, ChangeResources command) {
    Set<ResourceKey> keys = new TreeSet<>();
    List<Change> changes = new ArrayList<>();
    for (ResourceStep step : command.steps()) {
      if (!step.key().kind().isOfAccess() || !keys.add(step.key())) {
        return Rejections.of(
            ErrorCode.INVALID_PARAMETER_VALUE,
            "Each step must be about a different object of access control.");
      }
      Decision decision =
          switch (step) {
            case PutResource put -> put(state, put);
            case RemoveResource remove -> remove(state, remove);
          };
      if (!(decision.reply() instanceof Reply.Done)) {
        return decision;
      }
      changes.addAll(decision.changes());
    }
    return Decision.done(changes);
  }

  static Decision add(CatalogueView state, AddSigningKey command) {
    Collection<SigningKey> known = state.topics().signingKeys();
    boolean needless =
        command.onlyIfNone()
            ? !known.isEmpty()
            : known.stream().anyMatch(key -> key.id().equals(command.key().id()));
    if (needless) {
      return Decision.reply(new Reply.Done());
    }
    return known.size() >= Limits.SIGNING_KEYS
        ? Rejections.of(
            ErrorCode.THROTTLED, "The cluster has reached its maximum number of signing keys.")
        : Decision.done(List.of(new SigningKeyAdded(command.key())));
  }
}
