package io.tern.node.alarms;

import io.tern.node.metricmath.Queries;
import io.tern.node.targets.Event;
import io.tern.node.targets.Targets;
import io.tern.proto.cloudwatch.Metric;
import io.tern.proto.cloudwatch.MetricAlarm;
import io.tern.proto.cloudwatch.MetricDataQuery;
import io.tern.proto.cloudwatch.MetricStat;
import io.tern.protocols.JsonObject;
import io.tern.protocols.JsonValue;
import io.tern.topics.policy.TopicLimits;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** One change of an alarm's state, as topics, functions, the bus and the history get it. */
record StateChange(Alarm alarm, MetricAlarm before, MetricAlarm after) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSZ", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  static final String SOURCE = Targets.ALARM_SOURCE;
  static final String DETAIL_TYPE = "CloudWatch Alarm State Change";

  /** Any other region is called by its code. */
  private static final Map<String, String> REGIONS =
      Map.ofEntries(
          Map.entry("us-east-1", "US East (N. Virginia)"),
          Map.entry("us-east-2", "US East (Ohio)"),
          Map.entry("us-west-1", "US West (N. California)"),
          Map.entry("us-west-2", "US West (Oregon)"),
          Map.entry("ca-central-1", "Canada (Central)"),
          Map.entry("sa-east-1", "South America (Sao Paulo)"),
          Map.entry("eu-west-1", "EU (Ireland)"),
          Map.entry("eu-west-2", "EU (London)"),
          Map.entry("eu-west-3", "EU (Paris)"),
          Map.entry("eu-central-1", "EU (Frankfurt)"),
          Map.entry("eu-north-1", "EU (Stockholm)"),
          Map.entry("ap-south-1", "Asia Pacific (Mumbai)"),
          Map.entry("ap-northeast-1", "Asia Pacific (Tokyo)"),
          Map.entry("ap-northeast-2", "Asia Pacific (Seoul)"),
          Map.entry("ap-southeast-1", "Asia Pacific (Singapore)"),
          Map.entry("ap-southeast-2", "Asia Pacific (Sydney)"));

  String region() {
    return REGIONS.getOrDefault(alarm.name().region(), alarm.name().region());
  }

  String subject() {
    String whole =
        "%s: \"%s\" in %s".formatted(after.getStateValue(), alarm.displayName(), region());
    return whole
        .codePoints()
        .limit(TopicLimits.SUBJECT_CHARACTERS)
        .mapToObj(Character::toString)
        .collect(Collectors.joining());
  }

  /** A request for Publish, with a text for each protocol. */
  String forTopic() {
    JsonObject texts =
        new JsonObject()
            .with("default", forPrograms())
            .with("email", new AlarmEmail(this).text())
            .with("sms", subject());
    return new JsonObject()
        .with("MessageStructure", "json")
        .with("Message", texts.toJson())
        .toJson();
  }

  private String forPrograms() {
    MetricAlarm settings = alarm.settings();
    return new JsonObject()
        .with("AlarmName", alarm.displayName())
        .with(
            "AlarmDescription",
            settings.hasAlarmDescription() ? settings.getAlarmDescription() : null)
        .with("AWSAccountId", alarm.name().account())
        .with(
            "AlarmConfigurationUpdatedTimestamp",
            time(settings.getAlarmConfigurationUpdatedTimestamp()))
        .with("NewStateValue", after.getStateValue())
        .with("NewStateReason", after.getStateReason())
        .with("StateChangeTime", time(after.getStateUpdatedTimestamp()))
        .with("Region", region())
        .with("AlarmArn", alarm.arn())
        .with("OldStateValue", before.getStateValue())
        .with("OKActions", settings.getOkActionsList())
        .with("AlarmActions", settings.getAlarmActionsList())
        .with("InsufficientDataActions", settings.getInsufficientDataActionsList())
        .with("Trigger", trigger(settings))
        .toJson();
  }

  private JsonObject trigger(MetricAlarm settings) {
    JsonObject trigger =
        settings.getMetricsCount() > 0
            ? new JsonObject()
                .with(
                    "Metrics",
                    settings.getMetricsList().stream()
                        .map(each -> query(each, /* isForTopic= */ true))
                        .toList())
            : topicMetric(alarm.queries().getFirst().getMetricStat().getMetric())
                .with("StatisticType", "Statistic")
                .with(
                    "Statistic",
                    settings.getStatistic().replace("Count", "_Count").toUpperCase(Locale.ROOT))
                .with("Unit", settings.hasUnit() ? settings.getUnit() : null);
    return trigger
        .with("Period", alarm.periodSeconds())
        .with("EvaluationPeriods", settings.getEvaluationPeriods())
        .withIfPresent(
            "DatapointsToAlarm",
            settings.hasDatapointsToAlarm() ? (Integer) settings.getDatapointsToAlarm() : null)
        .with("ComparisonOperator", settings.getComparisonOperator())
        .with("Threshold", settings.getThreshold())
        .with("TreatMissingData", settings.getTreatMissingData())
        .with("EvaluateLowSampleCountPercentile", settings.getEvaluateLowSampleCountPercentile());
  }

  /** The names begin with a capital letter only for topics. */
  private static JsonObject query(MetricDataQuery query, boolean isForTopic) {
    UnaryOperator<String> key =
        name -> isForTopic ? name : Character.toLowerCase(name.charAt(0)) + name.substring(1);
    MetricStat stat = query.getMetricStat();
    JsonObject metric =
        new JsonObject()
            .with(
                key.apply("Metric"),
                isForTopic ? topicMetric(stat.getMetric()) : eventMetric(stat.getMetric()))
            .with(key.apply("Period"), stat.getPeriod())
            .with(key.apply("Stat"), stat.getStat())
            .withIfPresent(key.apply("Unit"), stat.getUnit());
    return new JsonObject()
        .with(key.apply("Id"), query.getId())
        .withIfPresent(key.apply("MetricStat"), query.hasMetricStat() ? metric : null)
        .withIfPresent(key.apply("Expression"), query.getExpression())
        .withIfPresent(key.apply("Label"), query.getLabel())
        .with(key.apply("ReturnData"), Queries.returnsData(query));
  }

  private static JsonObject topicMetric(Metric metric) {
    return new JsonObject()
        .with("MetricName", metric.getMetricName())
        .with("Namespace", metric.getNamespace())
        .with(
            "Dimensions",
            metric.getDimensionsList().stream()
                .map(each ->
                    new JsonObject().with("value", each.getValue()).with("name", each.getName()))
                .toList());
  }

  private static JsonObject eventMetric(Metric metric) {
    JsonObject dimensions = new JsonObject();
    metric.getDimensionsList().forEach(each -> dimensions.with(each.getName(), each.getValue()));
    return new JsonObject()
        .with("namespace", metric.getNamespace())
        .with("name", metric.getMetricName())
        .with("dimensions", dimensions);
  }

  String forFunction() {
    return new JsonObject()
        .with("source", SOURCE)
        .with("alarmArn", alarm.arn())
        .with("accountId", alarm.name().account())
        .with("time", time(after.getStateUpdatedTimestamp()))
        .with("region", alarm.name().region())
        .with("alarmData", data())
        .toJson();
  }

  Event forBus() {
    return Event.about(
        alarm.arn(), DETAIL_TYPE, SOURCE, after.getStateUpdatedTimestamp(), data().toJson());
  }

  private JsonObject data() {
    return new JsonObject()
        .with("alarmName", alarm.displayName())
        .with("state", eventState(after))
        .with("previousState", eventState(before))
        .with(
            "configuration",
            new JsonObject()
                .withIfPresent("description", alarm.settings().getAlarmDescription())
                .with(
                    "metrics",
                    alarm.queries().stream()
                        .map(each -> query(each, /* isForTopic= */ false))
                        .toList()));
  }

  private static JsonObject eventState(MetricAlarm state) {
    return new JsonObject()
        .with("value", state.getStateValue())
        .with("reason", state.getStateReason())
        .withIfPresent("reasonData", state.getStateReasonData())
        .with("timestamp", time(state.getStateUpdatedTimestamp()));
  }

  JsonObject forHistory() {
    return new JsonObject()
        .with("version", "1.0")
        .with("oldState", historyState(before))
        .with("newState", historyState(after));
  }

  private static JsonObject historyState(MetricAlarm state) {
    return new JsonObject()
        .with("stateValue", state.getStateValue())
        .with("stateReason", state.getStateReason())
        .withIfPresent("stateReasonData", JsonValue.parse(state.getStateReasonData()).orElse(null));
  }

  /** As the messages and the history of alarms write it. */
  static String time(long millis) {
    return TIME.format(Instant.ofEpochMilli(millis));
  }
}
