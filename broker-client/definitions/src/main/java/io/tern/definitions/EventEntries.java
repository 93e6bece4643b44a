package io.tern.definitions;

import com.google.protobuf.Message;
import io.tern.definitions.setup.BusSetup;
import io.tern.definitions.setup.NestedName;
import io.tern.definitions.setup.RuleSetup;
import io.tern.definitions.setup.ScheduleGroupSetup;
import io.tern.definitions.setup.ScheduleSetup;
import io.tern.definitions.setup.Setup;
import io.tern.definitions.setup.ShortArns;
import io.tern.proto.events.EventBus;
import io.tern.proto.events.PutRuleRequest;
import io.tern.proto.events.Target;
import io.tern.proto.events.UpdateEventBusRequest;
import io.tern.proto.scheduler.CreateScheduleRequest;
import io.tern.proto.scheduler.ScheduleGroupSummary;
import io.tern.support.rpc.SameFields;
import io.tern.support.rpc.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Reads and writes buses, rules, schedule groups and schedules, with CloudFormation's members. */
final class EventEntries {
  static final List<String> BUS_MEMBERS =
      List.of("Description", "KmsKeyIdentifier", "DeadLetterConfig", "LogConfig");
  static final List<String> RULE_MEMBERS =
      List.of("Description", "EventPattern", "ScheduleExpression", "State", "RoleArn");
  static final List<String> SCHEDULE_MEMBERS =
      List.of(
          "Description",
          "ScheduleExpression",
          "ScheduleExpressionTimezone",
          "StartDate",
          "EndDate",
          "State",
          "FlexibleTimeWindow",
          "ActionAfterCompletion",
          "KmsKeyArn",
          "Target");

  private EventEntries() {}

  static BusSetup bus(String name, Element bus) {
    bus.allowOnly(ExportedEntry.title("bus", name), BUS_MEMBERS, "Policy", "tags");
    UpdateEventBusRequest.Builder settings = UpdateEventBusRequest.newBuilder().setName(name);
    ApiMembers.setAll(settings, bus, BUS_MEMBERS);
    return new BusSetup(
        settings.build(),
        bus.has("Policy") ? MappingEntry.pattern(bus.get("Policy")) : "",
        bus.get("tags").texts());
  }

  static Setup rule(String path, Element rule) {
    return rule(path, rule, Set.of());
  }

  static Setup rule(String path, Element rule, Set<String> skippedIds) {
    rule.allowOnly(ExportedEntry.title("rule", path), RULE_MEMBERS, "Targets", "tags");
    NestedName name = NestedName.of(path);
    PutRuleRequest.Builder request =
        PutRuleRequest.newBuilder().setEventBusName(name.parent()).setName(name.name());
    ApiMembers.setAll(request, rule, RULE_MEMBERS);
    List<Target> targets = new ArrayList<>();
    for (Element each : rule.get("Targets").items()) {
      var _ = each.require("Arn", "a target");
      targets.add(
          (Target)
              ApiMembers.read(
                  each, Target.newBuilder().setId(Integer.toString(targets.size() + 1))));
    }
    if (targets.stream().map(Target::getId).distinct().count() < targets.size()) {
      throw rule.mistake(
          "two targets of " + ExportedEntry.title("rule", path) + " have the same Id");
    }
    return new RuleSetup(
        request.build(), targets, rule.get("tags").texts(), ApiMembers.unlisted(rule), skippedIds);
  }

  static Setup group(String name, Element group) {
    group.allowOnly(ExportedEntry.title("schedule group", name), "tags");
    return new ScheduleGroupSetup(name, group.get("tags").texts());
  }

  static Setup schedule(String path, Element schedule) {
    String owner = ExportedEntry.title("schedule", path);
    schedule.allowOnly(owner, SCHEDULE_MEMBERS);
    var _ = schedule.require("ScheduleExpression", owner);
    var _ = schedule.require("Target", owner).require("Arn", "the target of " + owner);
    NestedName name = NestedName.of(path);
    CreateScheduleRequest.Builder request =
        CreateScheduleRequest.newBuilder().setGroupName(name.parent()).setName(name.name());
    ApiMembers.setAll(request, schedule, SCHEDULE_MEMBERS);
    return new ScheduleSetup(request.build(), ApiMembers.unlisted(schedule));
  }

  /** Writes the entries of an export. */
  record Writer(Session session) {
    void bus(EventBus bus, ExportedEntry entry) {
      BusSetup.find(session, bus.getName())
          .map(found ->
              SameFields.copy(found, UpdateEventBusRequest.newBuilder()).clearName().build())
          .ifPresent(settings -> ApiMembers.write(settings).forEach(entry::put));
      entry.put("Policy", bus.getPolicy());
      entry.put("tags", BusSetup.tagsOf(session, bus.getArn()));
    }

    void rule(NestedName name, ExportedEntry entry) {
      ShortArns arns = ShortArns.of(session);
      RuleSetup rule = RuleSetup.describe(session, name);
      entry
          .fields()
          .putAll(members(rule.rule().toBuilder().clearName().clearEventBusName().build(), arns));
      entry.put("Targets", rule.targets().stream().map(each -> members(each, arns)).toList());
      entry.put("tags", BusSetup.tagsOf(session, rule.arn(arns)));
      needsParent("bus", name, entry);
    }

    void group(ScheduleGroupSummary group, ExportedEntry entry) {
      entry.put("tags", ScheduleGroupSetup.tagsOf(session, group.getArn()));
    }

    void schedule(NestedName name, ExportedEntry entry) {
      entry
          .fields()
          .putAll(
              members(
                  ScheduleSetup.describe(session, name).toBuilder()
                      .clearName()
                      .clearGroupName()
                      .build(),
                  ShortArns.of(session)));
      needsParent("schedule group", name, entry);
    }

    /**
     * Those that recur. One that fires once is data, like a message, and an import would repeat it.
     */
    List<NestedName> schedules(Consumer<String> notes) {
      return ScheduleSetup.list(
              session,
              "",
              "",
              each -> {
                boolean isOnce = each.getExpression().startsWith("at(");
                if (isOnce) {
                  notes.accept("schedules that fire only once are left out");
                }
                return !isOnce;
              })
          .stream()
          .map(each -> new NestedName(each.getGroupName(), each.getName()))
          .toList();
    }

    private static Map<String, Object> members(Message message, ShortArns arns) {
      return ApiMembers.write(ShortArns.changed(message, arns::shortened));
    }

    private static void needsParent(String noun, NestedName name, ExportedEntry entry) {
      if (!name.parent().equals(NestedName.DEFAULT)) {
        entry.needs().add(ExportedEntry.title(noun, name.parent()));
      }
    }
  }
}
