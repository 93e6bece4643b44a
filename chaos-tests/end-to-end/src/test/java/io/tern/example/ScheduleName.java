package io.tern.example;

import io.tern.node.api.Caller;
import io.tern.node.api.Replies;
import io.tern.node.service.DefinitionName;
import io.tern.node.service.ResourceType;
import io.tern.protocols.TernException;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ServiceDefinitions;
import io.tern.state.limits.ErrorCode;
import java.util.Optional;

/** Names a schedule. The operations and the permission check both get it from {@link #of}. */
record ScheduleName(String region, String account, String name) implements DefinitionName {
  static final ResourceType.Names TYPE =
      new ResourceType.Names(
          "Example::Counter::Schedule",
          "schedule",
          "counter",
          "schedule/",
          "counter:ListSchedules",
          "counter:DescribeSchedule");

  /** Reads a name or an ARN, and refuses anything else. */
  static ScheduleName of(Caller caller, String text) {
    ScheduleName named =
        ofArn(text).orElse(new ScheduleName(caller.region(), caller.account(), text));
    if (!named.name().matches("[\\w-]{1,64}")) {
      throw Replies.invalid(
          "The name of a schedule has 1 to 64 letters, digits, hyphens and underscores.");
    }
    return named;
  }

  static Optional<ScheduleName> ofArn(String text) {
    return TYPE.parse(text, (arn, name) -> new ScheduleName(arn.region(), arn.account(), name));
  }

  @Override
  public ResourceKey key() {
    return ServiceDefinitions.key(CounterService.STORAGE.number(), region, account, name);
  }

  @Override
  public String arn() {
    return TYPE.arn(region, account, name);
  }

  @Override
  public TernException notFound() {
    return new TernException(ErrorCode.RESOURCE_NOT_FOUND, "There is no schedule " + name + ".");
  }

  @Override
  public TernException alreadyExists() {
    return Replies.invalid("The schedule " + name + " already exists.");
  }
}
