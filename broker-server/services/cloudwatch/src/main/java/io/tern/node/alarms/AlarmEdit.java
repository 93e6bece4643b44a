package io.tern.node.alarms;

import com.google.protobuf.Message;
import io.tern.disk.MessageCodec;
import io.tern.node.metricstore.MetricLimits;
import io.tern.node.targets.DeliveryOrigins;
import io.tern.node.targets.Event;
import io.tern.node.targets.TargetKind;
import io.tern.node.timers.TimerBatch;
import io.tern.proto.cloudwatch.AlarmHistoryItem;
import io.tern.proto.cloudwatch.MetricAlarm;
import io.tern.proto.cloudwatch.SetAlarmStateRequest;
import io.tern.proto.metrics.AlarmRecord;
import io.tern.proto.timers.Delivery;
import io.tern.proto.timers.Route;
import io.tern.proto.timers.Timer;
import io.tern.protocols.JsonObject;
import io.tern.support.rpc.SameFields;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Changes the state and the history of one alarm within a commit of the timer store, which also
 * holds its actions.
 */
final class AlarmEdit {
  static final String STATE_ROW = "state";
  static final String UNSUPPORTED_ACTION = "Tern runs only actions that are topics or functions.";

  private final Alarm alarm;
  private final TimerBatch batch;
  private final AlarmRecord.Builder record;

  /** It also adds settings to the history that are not there yet. */
  AlarmEdit(Alarm alarm, TimerBatch batch) {
    this.alarm = alarm;
    this.batch = batch;
    this.record = parse(alarm, batch.find(alarm.id(), STATE_ROW).orElse(null)).toBuilder();
    long knownMillis = state().getAlarmConfigurationUpdatedTimestamp();
    long updatedMillis = alarm.settings().getAlarmConfigurationUpdatedTimestamp();
    if (knownMillis < updatedMillis) {
      record.getStateBuilder().setAlarmConfigurationUpdatedTimestamp(updatedMillis);
      add(
          "ConfigurationUpdate",
          "Alarm \"%s\" %s"
              .formatted(alarm.displayName(), knownMillis == 0 ? "created" : "updated"),
          new JsonObject()
              .with("version", "1.0")
              .with("type", knownMillis == 0 ? "Create" : "Update"));
    }
  }

  /** Without a row, the alarm is new. */
  static AlarmRecord parse(Alarm alarm, @Nullable Timer row) {
    long createdMillis = alarm.stored().getCreatedMillis();
    return row != null
        ? MessageCodec.parse(AlarmRecord.parser(), row.getDefinition().toByteArray())
        : AlarmRecord.newBuilder()
            .setState(
                MetricAlarm.newBuilder()
                    .setStateValue(Alarm.INSUFFICIENT_DATA)
                    .setStateReason("Unchecked: Initial alarm creation")
                    .setStateUpdatedTimestamp(createdMillis)
                    .setStateTransitionedTimestamp(createdMillis))
            .build();
  }

  MetricAlarm state() {
    return record.getState();
  }

  /**
   * Sets the state, and runs its actions if it is another.
   *
   * @param isMatched whether a rule of a bus wants an event
   */
  void setState(SetAlarmStateRequest next, BiPredicate<String, String> isMatched) {
    MetricAlarm before = state();
    MetricAlarm.Builder after =
        SameFields.copy(next, record.getStateBuilder().clearStateReasonData()).clearAlarmName();
    after.setStateUpdatedTimestamp(
        Math.max(batch.nowMillis(), before.getStateUpdatedTimestamp() + 1));
    if (next.getStateValue().equals(before.getStateValue())) {
      return;
    }
    StateChange change =
        new StateChange(
            alarm,
            before,
            after.setStateTransitionedTimestamp(after.getStateUpdatedTimestamp()).build());
    add(
        "StateUpdate",
        "Alarm updated from " + before.getStateValue() + " to " + next.getStateValue(),
        change.forHistory());
    Event event = change.forBus();
    if (alarm.settings().getActionsEnabled()) {
      alarm.actions(next.getStateValue()).stream()
          .distinct()
          .forEach(action -> run(action, change, event.id()));
    }
    String json = event.toJson();
    if (isMatched.test(alarm.defaultBus(), json)) {
      deliver(
          alarm
              .newRoute(alarm.defaultBus())
              .setEventSource(StateChange.SOURCE)
              .setDetailType(StateChange.DETAIL_TYPE),
          json,
          event.id());
    }
  }

  private void run(String action, StateChange change, String eventId) {
    boolean isTopic = TargetKind.TOPIC.matches(action);
    alarm
        .route(action)
        .ifPresentOrElse(
            route ->
                deliver(
                    route.toBuilder().setSubject(change.subject()).setUniversal(isTopic),
                    isTopic ? change.forTopic() : change.forFunction(),
                    eventId),
            () -> addAction(action, UNSUPPORTED_ACTION));
  }

  /**
   * This needs no room: evaluations are seconds apart, a message expires after a day, and changes
   * by hand are throttled.
   */
  private void deliver(Route.Builder route, String body, String eventId) {
    batch.deliver(
        Delivery.newBuilder()
            .setOwner(alarm.id())
            .setRoute(route)
            .setBody(body)
            .setOrigin(DeliveryOrigins.of(List.of(eventId), alarm.arn()))
            .build());
  }

  void addAction(String action, @Nullable String error) {
    add(
        "Action",
        error == null
            ? "Successfully executed action " + action
            : "Failed to execute action %s. Received error: \"%s\"".formatted(action, error),
        new JsonObject()
            .with("actionState", error == null ? "Succeeded" : "Failed")
            .with("notificationResource", action)
            .with("error", error));
  }

  /** The times of an alarm's items differ, because they name their rows. */
  private void add(String type, String summary, JsonObject data) {
    long millis =
        Math.max(
            batch.nowMillis(),
            record.getHistoryCount() == 0 ? 0 : record.getHistoryList().getLast().getMillis() + 1);
    put(
        Long.toString(millis),
        AlarmHistoryItem.newBuilder()
            .setAlarmName(alarm.displayName())
            .setAlarmType("MetricAlarm")
            .setTimestamp(millis)
            .setHistoryItemType(type)
            .setHistorySummary(summary)
            .setHistoryData(data.toJson())
            .build());
    record.addHistory(AlarmRecord.Item.newBuilder().setMillis(millis).setType(type));
    if (record.getHistoryCount() > MetricLimits.HISTORY_ITEMS) {
      batch.remove(row(Long.toString(record.getHistory(0).getMillis())).build());
      record.removeHistory(0);
    }
  }

  void save() {
    put(STATE_ROW, record.build());
  }

  private void put(String name, Message content) {
    batch.put(row(name).setDefinition(content.toByteString()).build(), OptionalLong.empty());
  }

  private Timer.Builder row(String name) {
    return Timer.newBuilder().setOwner(alarm.id()).setName(name).setRecord(true);
  }
}
