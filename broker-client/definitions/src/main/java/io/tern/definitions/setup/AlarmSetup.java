package io.tern.definitions.setup;

import com.google.protobuf.Message;
import io.tern.proto.cloudwatch.DescribeAlarmsRequest;
import io.tern.proto.cloudwatch.DescribeAlarmsResult;
import io.tern.proto.cloudwatch.ListTagsForResourceRequest;
import io.tern.proto.cloudwatch.MetricAlarm;
import io.tern.proto.cloudwatch.PutMetricAlarmRequest;
import io.tern.proto.cloudwatch.Tag;
import io.tern.proto.cloudwatch.TagResourceRequest;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.SameFields;
import io.tern.support.rpc.Session;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** An alarm, whose actions may be {@link ShortArns}. Tags that it does not name stay. */
public record AlarmSetup(PutMetricAlarmRequest alarm) implements Setup {
  public static List<MetricAlarm> list(Session session) {
    return TokenPages.all(
        token ->
            session
                .cloudWatch()
                .describeAlarms(
                    DescribeAlarmsRequest.newBuilder()
                        .setMaxRecords(100)
                        .setNextToken(token)
                        .build()),
        DescribeAlarmsResult::getNextToken,
        DescribeAlarmsResult::getMetricAlarmsList);
  }

  private static Optional<MetricAlarm> find(Session session, String name) {
    return session
        .cloudWatch()
        .describeAlarms(DescribeAlarmsRequest.newBuilder().addAlarmNames(name).build())
        .getMetricAlarmsList()
        .stream()
        .findFirst();
  }

  public static MetricAlarm require(Session session, String name) {
    return find(session, name)
        .orElseThrow(() -> CommandFailure.refused("alarm \"" + name + "\" does not exist"));
  }

  public static List<Tag> tagsOf(Session session, MetricAlarm alarm) {
    return session
        .cloudWatch()
        .listTagsForResource(
            ListTagsForResourceRequest.newBuilder().setResourceArn(alarm.getAlarmArn()).build())
        .getTagsList();
  }

  /** The settings in a request or in a description, with every action changed. */
  public static PutMetricAlarmRequest.Builder settings(
      Message alarm, UnaryOperator<String> change) {
    PutMetricAlarmRequest.Builder next =
        SameFields.copy(alarm, PutMetricAlarmRequest.newBuilder().setActionsEnabled(true));
    next.build()
        .getAllFields()
        .forEach((field, value) -> {
          if (field.getName().endsWith("_actions")) {
            next.setField(
                field, ((List<?>) value).stream().map(String.class::cast).map(change).toList());
          }
        });
    return next;
  }

  @Override
  public Kind kind() {
    return Kind.ALARM;
  }

  @Override
  public String name() {
    return alarm.getAlarmName();
  }

  @Override
  public Found apply(Session session, boolean dryRun) {
    MetricAlarm old = find(session, name()).orElse(null);
    PutMetricAlarmRequest.Builder listed = settings(alarm, ShortArns.of(session)::expanded);
    if (old != null && !alarm.hasActionsEnabled()) {
      listed.setActionsEnabled(old.getActionsEnabled());
    }
    PutMetricAlarmRequest wanted = listed.build();
    boolean differs =
        old == null
            || !settings(old, each -> each).addAllTags(wanted.getTagsList()).build().equals(wanted);
    if (differs && !dryRun) {
      session.cloudWatch().putMetricAlarm(wanted);
    }
    if (old == null) {
      return Found.NOTHING;
    }
    boolean lacksTags =
        wanted.getTagsCount() > 0 && !tagsOf(session, old).containsAll(wanted.getTagsList());
    if (lacksTags && !dryRun) {
      session
          .cloudWatch()
          .tagResource(
              TagResourceRequest.newBuilder()
                  .setResourceArn(old.getAlarmArn())
                  .addAllTags(wanted.getTagsList())
                  .build());
    }
    return Found.differing(differs || lacksTags);
  }
}
