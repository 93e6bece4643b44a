package io.tern.node.scheduler;

import com.google.protobuf.Message;
import io.tern.node.access.AccessRequest;
import io.tern.node.api.Caller;
import io.tern.node.api.ResourceResolver;
import io.tern.node.api.Resources;
import io.tern.node.targets.Members;
import io.tern.node.timers.Timers;
import io.tern.proto.scheduler.DeleteScheduleGroupRequest;
import io.tern.protocols.Needs.Right;
import io.tern.state.Arn;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Finds the group or the schedule of a request. A schedule has the tags of its group. */
record SchedulerResolver(Groups groups, Timers timers) implements ResourceResolver {
  @Override
  public CompletableFuture<Resources> resolve(Right right, Caller caller, Message request) {
    return caller
        .bringHome(timers.upToDate())
        .thenApply(_ -> {
          AccessRequest own = about(right.action(), caller, request);
          return Resources.of(
              request instanceof DeleteScheduleGroupRequest
                  ? List.of(
                      own,
                      ofSchedule("scheduler:DeleteSchedule", GroupName.of(caller, request), "*"))
                  : List.of(own));
        });
  }

  @Override
  public Optional<AccessRequest> byArn(String action, Caller caller, String text) {
    return Arn.parse("scheduler", text)
        .flatMap(arn -> {
          String[] parts = arn.resource().split("/", -1);
          return parts.length == 3 && parts[0].equals("schedule")
              ? Optional.of(
                  ofSchedule(
                      action, new GroupName(arn.region(), arn.account(), parts[1]), parts[2]))
              : GroupName.ofArn(text).map(name -> groups.about(action, name));
        });
  }

  @Override
  public Optional<String> auditedArn(Caller caller, Message request) {
    return GroupName.isAboutSchedule(request)
        ? Optional.of(about("", caller, request).resource())
        : Optional.empty();
  }

  private AccessRequest about(String action, Caller caller, Message request) {
    GroupName group = GroupName.of(caller, request);
    return GroupName.isAboutSchedule(request)
        ? ofSchedule(action, group, Members.text(request, "name"))
        : groups.about(action, group);
  }

  private AccessRequest ofSchedule(String action, GroupName group, String name) {
    return new AccessRequest(
        action,
        group.scheduleArn(name),
        group.account(),
        null,
        groups.about(action, group).tags(),
        Map.of());
  }
}
