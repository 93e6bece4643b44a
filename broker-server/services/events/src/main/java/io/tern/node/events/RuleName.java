package io.tern.node.events;

import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.service.DefinitionName;
import io.tern.node.service.ResourceType;
import io.tern.node.targets.Members;
import io.tern.protocols.TernException;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.Optional;

/** Names a rule of a bus. */
record RuleName(BusName bus, String name) implements DefinitionName {
  static final String KEY_PREFIX = "rule/";
  static final ResourceType.Names TYPE =
      new ResourceType.Names(
          "AWS::Events::Rule",
          "rule",
          "events",
          "rule/",
          "events:ListRules",
          "events:DescribeRule");

  /** The rule of a request, which has its name in "Name" or in "Rule". */
  static RuleName of(Caller caller, Message request) {
    return new RuleName(
        BusName.of(caller, Members.text(request, "event_bus_name")),
        Members.text(request, "name") + Members.text(request, "rule"));
  }

  static Optional<RuleName> ofArn(String text) {
    return TYPE.parse(
            text,
            (arn, path) -> {
              int slash = path.lastIndexOf('/');
              return new RuleName(
                  new BusName(
                      arn.region(),
                      arn.account(),
                      slash < 0 ? BusName.DEFAULT : path.substring(0, slash)),
                  path.substring(slash + 1));
            })
        .filter(name -> name.arn().equals(text));
  }

  /** The name, after that of its bus unless that is the default bus. */
  String path() {
    return bus.isDefault() ? name : bus.name() + "/" + name;
  }

  @Override
  public String arn() {
    return TYPE.arn(bus.region(), bus.account(), path());
  }

  @Override
  public ResourceKey key() {
    return ServiceDefinitions.key(
        EventsService.NUMBER, bus.region(), bus.account(), KEY_PREFIX + bus.name() + "/" + name);
  }

  @Override
  public TernException notFound() {
    return EventsError.NOT_FOUND.with(
        "Rule " + name + " does not exist on EventBus " + bus.name() + ".");
  }

  @Override
  public TernException alreadyExists() {
    return EventsError.EXISTS.with("Rule " + name + " already exists.");
  }
}
