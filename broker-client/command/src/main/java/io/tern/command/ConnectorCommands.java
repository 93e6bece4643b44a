package io.tern.command;

import io.tern.command.alarm.DeleteAlarm;
import io.tern.command.alarm.DescribeAlarm;
import io.tern.command.alarm.ListAlarms;
import io.tern.command.alarm.PutAlarm;
import io.tern.command.alarm.SetAlarmState;
import io.tern.command.bus.CreateBus;
import io.tern.command.bus.DeleteBus;
import io.tern.command.bus.DeleteRule;
import io.tern.command.bus.DescribeRule;
import io.tern.command.bus.ListBuses;
import io.tern.command.bus.PutRule;
import io.tern.command.bus.SendEvent;
import io.tern.command.firehose.CreateDeliveryStream;
import io.tern.command.firehose.DeleteDeliveryStream;
import io.tern.command.firehose.DescribeDeliveryStream;
import io.tern.command.firehose.ListDeliveryStreams;
import io.tern.command.firehose.PutDeliveryRecord;
import io.tern.command.mapping.CreateMapping;
import io.tern.command.mapping.DeleteMapping;
import io.tern.command.mapping.DescribeMapping;
import io.tern.command.mapping.ListMappings;
import io.tern.command.mapping.UpdateMapping;
import io.tern.command.output.Console;
import io.tern.command.schedule.DeleteSchedule;
import io.tern.command.schedule.DescribeSchedule;
import io.tern.command.schedule.ListSchedules;
import io.tern.command.schedule.PutSchedule;
import io.tern.command.schedule.ResumeSchedules;
import io.tern.command.webhook.CreateWebhook;
import io.tern.command.webhook.DeleteWebhook;
import io.tern.command.webhook.DescribeWebhook;
import io.tern.command.webhook.ListWebhooks;
import io.tern.command.webhook.RotateToken;
import io.tern.command.webhook.UpdateWebhook;
import java.util.List;

/**
 * The groups of commands for delivery streams, event source mappings, webhooks, schedules, buses
 * and alarms.
 */
final class ConnectorCommands {
  private ConnectorCommands() {}

  static Branch firehose(Console console) {
    return new Branch.Group(
        "firehose",
        "Manages delivery streams, which load records into buckets and other servers.",
        List.of(
            Branch.Leaf.of("create", () -> new CreateDeliveryStream(console)),
            Branch.Leaf.of("list", () -> new ListDeliveryStreams(console)),
            Branch.Leaf.of("describe", () -> new DescribeDeliveryStream(console)),
            Branch.Leaf.of("put", () -> new PutDeliveryRecord(console)),
            Branch.Leaf.of("delete", () -> new DeleteDeliveryStream(console))));
  }

  static Branch mapping(Console console) {
    return new Branch.Group(
        "mapping",
        "Manages event source mappings, which call functions for queues and streams.",
        List.of(
            Branch.Leaf.of("create", () -> new CreateMapping(console)),
            Branch.Leaf.of("list", () -> new ListMappings(console)),
            Branch.Leaf.of("describe", () -> new DescribeMapping(console)),
            Branch.Leaf.of("update", () -> new UpdateMapping(console)),
            Branch.Leaf.of("delete", () -> new DeleteMapping(console))));
  }

  static Branch webhook(Console console) {
    return new Branch.Group(
        "webhook",
        "Manages webhooks, which turn HTTP requests into messages.",
        List.of(
            Branch.Leaf.of("create", () -> new CreateWebhook(console)),
            Branch.Leaf.of("list", () -> new ListWebhooks(console)),
            Branch.Leaf.of("describe", () -> new DescribeWebhook(console)),
            Branch.Leaf.of("update", () -> new UpdateWebhook(console)),
            Branch.Leaf.of("rotate", () -> new RotateToken(console)),
            Branch.Leaf.of("delete", () -> new DeleteWebhook(console))));
  }

  static Branch schedule(Console console) {
    return new Branch.Group(
        "schedule",
        "Manages schedules, which send a message at a time or repeatedly.",
        List.of(
            Branch.Leaf.of("put", () -> new PutSchedule(console)),
            Branch.Leaf.of("list", () -> new ListSchedules(console)),
            Branch.Leaf.of("describe", () -> new DescribeSchedule(console)),
            SetEnabled.leaf("disable", SetEnabled.Subject.SCHEDULE, console),
            SetEnabled.leaf("enable", SetEnabled.Subject.SCHEDULE, console),
            Branch.Leaf.of("delete", () -> new DeleteSchedule(console)),
            Branch.Leaf.of("resume", () -> new ResumeSchedules(console))));
  }

  static Branch bus(Console console) {
    return new Branch.Group(
        "bus",
        "Manages event buses, whose rules route events to targets.",
        List.of(
            Branch.Leaf.of("create", () -> new CreateBus(console)),
            Branch.Leaf.of("put-rule", () -> new PutRule(console)),
            Branch.Leaf.of("list", () -> new ListBuses(console)),
            Branch.Leaf.of("send", () -> new SendEvent(console)),
            Branch.Leaf.of("describe-rule", () -> new DescribeRule(console)),
            SetEnabled.leaf("disable-rule", SetEnabled.Subject.RULE, console),
            SetEnabled.leaf("enable-rule", SetEnabled.Subject.RULE, console),
            Branch.Leaf.of("delete-rule", () -> new DeleteRule(console)),
            Branch.Leaf.of("delete", () -> new DeleteBus(console))));
  }

  static Branch alarm(Console console) {
    return new Branch.Group(
        "alarm",
        "Manages alarms, which notify a topic when a metric crosses a threshold.",
        List.of(
            Branch.Leaf.of("put", () -> new PutAlarm(console)),
            Branch.Leaf.of("list", () -> new ListAlarms(console)),
            Branch.Leaf.of("describe", () -> new DescribeAlarm(console)),
            SetEnabled.leaf("disable", SetEnabled.Subject.ALARM, console),
            SetEnabled.leaf("enable", SetEnabled.Subject.ALARM, console),
            Branch.Leaf.of("set-state", () -> new SetAlarmState(console)),
            Branch.Leaf.of("delete", () -> new DeleteAlarm(console))));
  }
}
