package io.tern.node.alarms;

import io.tern.node.metricmath.MetricSource;
import io.tern.node.metricmath.Queries;
import io.tern.node.metricmath.Samples;
import io.tern.node.metricmath.TimeSeries;
import io.tern.node.series.MetricWindow;
import io.tern.proto.cloudwatch.MetricAlarm;
import io.tern.proto.cloudwatch.SetAlarmStateRequest;
import io.tern.protocols.JsonObject;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * CloudWatch's rules for the state of an alarm, and its texts. A pure function of settings and
 * points.
 *
 * @param endSeconds the end of the newest period
 * @param points newest first; only as many count as the alarm has evaluation periods
 */
record Evaluation(MetricAlarm settings, int periodSeconds, long endSeconds, List<Point> points) {
  /** How many periods are read beyond the evaluation periods, to stand in for missing ones. */
  private static final int EXTRA_PERIODS = 2;

  /** They must fit into this time, or last night's run of a job would stand in for tonight's. */
  private static final int EXTRA_SECONDS = 600;

  /** These functions need the value before the first one that counts. */
  private static final Pattern DIFFERENCES = Pattern.compile("\\b(RATE|DIFF|DIFF_TIME)\\s*\\(");

  /** The texts quote at most so many points, and so stay within AWS's lengths. */
  private static final int QUOTED_POINTS = 15;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("dd/MM/yy HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** The value of the period that starts at that time. */
  record Point(long seconds, double value) {}

  Evaluation {
    long oldest =
        endSeconds
            - (long) periodSeconds
                * (settings.getEvaluationPeriods() + extraPeriods(periodSeconds));
    points =
        points.stream()
            .filter(each -> each.seconds() >= oldest)
            .limit(settings.getEvaluationPeriods())
            .toList();
  }

  private static int extraPeriods(int periodSeconds) {
    return Math.min(EXTRA_PERIODS, EXTRA_SECONDS / periodSeconds);
  }

  /** What an evaluation up to that time reads. */
  static MetricWindow.Range range(Alarm alarm, long endSeconds) {
    long extra =
        alarm.queries().stream().anyMatch(each -> DIFFERENCES.matcher(each.getExpression()).find())
            ? EXTRA_PERIODS
            : extraPeriods(alarm.periodSeconds());
    return new MetricWindow.Range(
        alarm.name().region(),
        alarm.name().account(),
        endSeconds - alarm.spanSeconds() - extra * alarm.periodSeconds(),
        endSeconds,
        true);
  }

  static Evaluation of(Alarm alarm, MetricSource source) {
    TimeSeries series = Queries.evaluate(alarm.queries(), source).getFirst().series();
    return new Evaluation(
        alarm.settings(),
        alarm.periodSeconds(),
        source.end(),
        series.times().mapToObj(time -> new Point(time, series.at(time))).toList().reversed());
  }

  SetAlarmStateRequest change(String state, long nowMillis, Map<Long, Samples> samples) {
    return SetAlarmStateRequest.newBuilder()
        .setStateValue(state)
        .setStateReason(reason(state))
        .setStateReasonData(reasonData(nowMillis, samples))
        .build();
  }

  private int needed() {
    return settings.hasDatapointsToAlarm()
        ? settings.getDatapointsToAlarm()
        : settings.getEvaluationPeriods();
  }

  private int missing() {
    return settings.getEvaluationPeriods() - points.size();
  }

  /**
   * Whether the points show a recovery, although that minute lacks data. A sum that includes it is
   * too low.
   */
  boolean outweighsGap(long minute) {
    return minute < endSeconds - Math.clamp(periodSeconds, 60, 3_600)
        && points.stream().limit(1).noneMatch(this::breaches);
  }

  /** Whether the data that was dropped in those minutes could have raised the alarm. */
  boolean dependsOn(Set<Long> droppedMinutes) {
    // An earlier period counts if it would have stood in for a missing one.
    long start =
        missing() == 0
            ? points.getLast().seconds()
            : endSeconds
                - (long) periodSeconds
                    * (settings.getEvaluationPeriods() + extraPeriods(periodSeconds));
    Set<Long> doubtful = new HashSet<>();
    for (long minute : droppedMinutes) {
      long first = start + Math.max(0, minute - start) / periodSeconds * periodSeconds;
      for (long period = first;
          period < Math.min(endSeconds, minute + 60);
          period += periodSeconds) {
        doubtful.add(period);
      }
    }
    points.stream()
        .filter(each -> breaches(each) || moreDataCannotBreach())
        .forEach(each -> doubtful.remove(each.seconds()));
    return !doubtful.isEmpty()
        && doubtful.size() + points.stream().filter(this::breaches).count() >= needed();
  }

  /** A heartbeat that has arrived is good news, whatever else was dropped. */
  private boolean moreDataCannotBreach() {
    return switch (Comparison.of(settings)) {
      case BELOW, AT_MOST ->
          Set.of("Sum", "SampleCount", "Maximum").contains(settings.getStatistic());
      case ABOVE, AT_LEAST -> settings.getStatistic().equals("Minimum");
    };
  }

  private boolean breaches(Point point) {
    return Comparison.of(settings).holds(point.value(), settings.getThreshold());
  }

  /** The state that follows the present one. */
  String state(String present) {
    long breaching = points.stream().filter(this::breaches).count();
    String treatment = settings.getTreatMissingData();
    if (breaching + (treatment.equals("breaching") ? missing() : 0) >= needed()) {
      return Alarm.ALARM;
    }
    if (breaching < points.size() || treatment.equals("notBreaching")) {
      return Alarm.OK;
    }
    if (treatment.equals("ignore")) {
      return present;
    }
    return !points.isEmpty()
            && (endSeconds - points.getLast().seconds()) / periodSeconds >= needed()
        ? Alarm.ALARM
        : Alarm.INSUFFICIENT_DATA;
  }

  String reason(String state) {
    int periods = settings.getEvaluationPeriods();
    if (state.equals(Alarm.INSUFFICIENT_DATA)) {
      return "Insufficient Data: %s %s unknown."
          .formatted(counted(missing(), "datapoint"), was(missing()));
    }
    boolean isAlarm = state.equals(Alarm.ALARM);
    if (missing() > 0
        && settings.getTreatMissingData().equals(isAlarm ? "breaching" : "notBreaching")) {
      return "Threshold Crossed: %s %s received for %s and %s %s treated as [%s]."
          .formatted(
              counted(points.size(), "datapoint"),
              was(points.size()),
              counted(periods, "period"),
              counted(missing(), "missing datapoint"),
              was(missing()),
              isAlarm ? "Breaching" : "NonBreaching");
    }
    List<Point> deciding = points.stream().filter(each -> breaches(each) == isAlarm).toList();
    String compared =
        "%s %s %s%s the threshold (%s)"
            .formatted(
                deciding.stream()
                    .limit(QUOTED_POINTS)
                    .map(each ->
                        each.value()
                            + " ("
                            + TIME.format(Instant.ofEpochSecond(each.seconds()))
                            + ")")
                    .toList(),
                was(deciding.size()),
                isAlarm ? "" : "not ",
                Comparison.of(settings).phrase(),
                settings.getThreshold());
    return settings.hasDatapointsToAlarm()
        ? "Threshold Crossed: %d out of the last %d datapoints %s (minimum %s for %s transition)."
            .formatted(
                deciding.size(),
                periods,
                compared,
                counted(isAlarm ? needed() : periods - needed() + 1, "datapoint"),
                isAlarm ? "OK -> ALARM" : "ALARM -> OK")
        : "Threshold Crossed: %s %s.".formatted(counted(deciding.size(), "datapoint"), compared);
  }

  /**
   * StateReasonData. The samples are those of a single metric, by period; an expression has none.
   */
  String reasonData(long nowMillis, Map<Long, Samples> samples) {
    List<Point> quoted = points.stream().limit(QUOTED_POINTS).toList();
    Stream<JsonObject> real =
        quoted.stream()
            .map(each ->
                timestamp(each.seconds())
                    .withIfPresent(
                        "sampleCount",
                        Optional.ofNullable(samples.get(each.seconds()))
                            .map(Samples::count)
                            .orElse(null))
                    .with("value", each.value()));
    Set<Long> known = points.stream().map(Point::seconds).collect(Collectors.toSet());
    Stream<JsonObject> absent =
        LongStream.iterate(endSeconds - periodSeconds, time -> time - periodSeconds)
            .filter(time -> !known.contains(time))
            .limit(missing())
            .mapToObj(Evaluation::timestamp);
    return new JsonObject()
        .with("version", "1.0")
        .with("queryDate", StateChange.time(nowMillis))
        .withIfPresent(
            "startDate",
            points.isEmpty() ? "" : StateChange.time(1_000 * points.getLast().seconds()))
        .withIfPresent("unit", settings.getUnit())
        .withIfPresent("statistic", settings.getStatistic())
        .with("period", periodSeconds)
        .with("recentDatapoints", quoted.reversed().stream().map(Point::value).toList())
        .with("threshold", settings.getThreshold())
        .with("evaluatedDatapoints", Stream.concat(real, absent).limit(QUOTED_POINTS).toList())
        .toJson();
  }

  private static JsonObject timestamp(long seconds) {
    return new JsonObject().with("timestamp", StateChange.time(1_000 * seconds));
  }

  private static String counted(int count, String noun) {
    return (count == 0 ? "no" : Integer.toString(count)) + " " + noun + (count == 1 ? "" : "s");
  }

  private static String was(int count) {
    return count == 1 ? "was" : "were";
  }
}
