package io.tern.node.scheduler;

import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.service.DefinitionName;
import io.tern.node.service.ResourceType;
import io.tern.node.targets.Members;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.Optional;

/** Names a schedule group. */
record GroupName(String region, String account, String name) implements DefinitionName {
  static final String DEFAULT = "default";
  static final ResourceType.Names TYPE =
      new ResourceType.Names(
          "AWS::Scheduler::ScheduleGroup",
          "schedule group",
          "scheduler",
          "schedule-group/",
          "scheduler:ListScheduleGroups",
          "scheduler:GetScheduleGroup");

  /** An empty name is that of the default group. */
  static GroupName of(Caller caller, String name) {
    return new GroupName(caller.region(), caller.account(), name.isEmpty() ? DEFAULT : name);
  }

  /** The group of a request about a schedule, a group or tags. */
  static GroupName of(Caller caller, Message request) {
    String arn = Members.text(request, "resource_arn");
    return arn.isEmpty()
        ? of(caller, Members.text(request, isAboutSchedule(request) ? "group_name" : "name"))
        : ofArn(arn)
            .orElseThrow(
                () -> SchedulerError.VALIDATION.with(arn + " is not the ARN of a schedule group."));
  }

  static boolean isAboutSchedule(Message request) {
    return request.getDescriptorForType().findFieldByName("group_name") != null;
  }

  static Optional<GroupName> ofArn(String text) {
    return TYPE.parse(text, (arn, name) -> new GroupName(arn.region(), arn.account(), name))
        .filter(name -> name.arn().equals(text));
  }

  boolean isDefault() {
    return name.equals(DEFAULT);
  }

  String scheduleArn(String schedule) {
    return Arn.of("scheduler", region, account, "schedule/" + name + "/" + schedule);
  }

  @Override
  public String arn() {
    return TYPE.arn(region, account, name);
  }

  @Override
  public ResourceKey key() {
    return ServiceDefinitions.key(SchedulerService.NUMBER, region, account, name);
  }

  @Override
  public TernException notFound() {
    return SchedulerError.NOT_FOUND.with("Schedule group " + name + " does not exist.");
  }

  @Override
  public TernException alreadyExists() {
    return SchedulerError.CONFLICT.with("Schedule group " + name + " already exists.");
  }
}
