package io.tern.node.events;

import io.tern.node.access.AccessRequest;
import io.tern.node.api.Caller;
import io.tern.node.api.Replies;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.service.DefinitionName;
import io.tern.node.service.ResourceType;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Names an event bus. */
public record BusName(String region, String account, String name) implements DefinitionName {
  static final String DEFAULT = "default";
  static final String KEY_PREFIX = "bus/";
  static final ResourceType.Names TYPE =
      new ResourceType.Names(
          "AWS::Events::EventBus",
          "event bus",
          "events",
          "event-bus/",
          "events:ListEventBuses",
          "events:DescribeEventBus");

  /** By a name or an ARN. An empty name is that of the default bus. */
  static BusName of(Caller caller, String text) {
    return Arn.begins(text)
        ? ofArn(text).orElseThrow(() -> Replies.invalid(text + " is not the ARN of an event bus."))
        : new BusName(caller.region(), caller.account(), text.isEmpty() ? DEFAULT : text);
  }

  public static Optional<BusName> ofArn(String text) {
    return TYPE.parse(text, (arn, name) -> new BusName(arn.region(), arn.account(), name))
        .filter(name -> name.arn().equals(text));
  }

  boolean isDefault() {
    return name.equals(DEFAULT);
  }

  public boolean existsIn(CatalogueMirror mirror) {
    return isDefault() || mirror.resource(key()).isPresent();
  }

  /** What a permission check needs to know of the bus, whether it exists or not. */
  public AccessRequest about(String action, CatalogueMirror mirror) {
    return about(action, mirror.resource(key()).map(Bus::parse).orElse(null));
  }

  AccessRequest about(String action, @Nullable Bus bus) {
    return bus == null
        ? AccessRequest.of(action, arn(), account)
        : new AccessRequest(action, arn(), account, bus.policy(), bus.tags(), Map.of());
  }

  @Override
  public String arn() {
    return TYPE.arn(region, account, name);
  }

  @Override
  public ResourceKey key() {
    return ServiceDefinitions.key(EventsService.NUMBER, region, account, KEY_PREFIX + name);
  }

  @Override
  public TernException notFound() {
    return EventsError.NOT_FOUND.with("Event bus " + name + " does not exist.");
  }

  @Override
  public TernException alreadyExists() {
    return EventsError.EXISTS.with("Event bus " + name + " already exists.");
  }
}
