package io.tern.node.scheduler;

import io.tern.node.metrics.AwsMetric;
import io.tern.node.service.MetricSet;
import io.tern.node.timers.TargetCounts.Count;
import io.tern.node.timers.TargetCounts.Sum;
import io.tern.proto.metrics.SeriesKind;
import java.util.List;
import java.util.Optional;

/** The CloudWatch metrics of schedule groups. */
record SchedulerMetrics(Groups groups) implements MetricSet.Directory {
  private static final String NAMESPACE = "AWS/Scheduler";
  static final List<Sum> SUMS =
      List.of(
          new Sum(
              AwsMetric.count(SeriesKind.SCHEDULE_GROUP, 0, "InvocationAttemptCount"),
              Count.DELIVERED,
              Count.ATTEMPT_FAILED),
          new Sum(
              AwsMetric.failure(SeriesKind.SCHEDULE_GROUP, 1, "TargetErrorCount"),
              Count.ATTEMPT_FAILED),
          new Sum(
              AwsMetric.failure(SeriesKind.SCHEDULE_GROUP, 2, "TargetErrorThrottledCount"),
              Count.ATTEMPT_THROTTLED),
          new Sum(
              AwsMetric.failure(SeriesKind.SCHEDULE_GROUP, 3, "InvocationDroppedCount"),
              Count.DEAD_LETTER,
              Count.DISCARDED,
              Count.DENIED),
          new Sum(
              AwsMetric.failure(SeriesKind.SCHEDULE_GROUP, 4, "InvocationsSentToDeadLetterCount"),
              Count.DEAD_LETTER),
          new Sum(
              AwsMetric.failure(
                  SeriesKind.SCHEDULE_GROUP, 5, "InvocationsFailedToBeSentToDeadLetterCount"),
              Count.DEAD_LETTER_FAILED),
          new Sum(
              AwsMetric.failure(SeriesKind.SCHEDULE_GROUP, 6, "InvocationThrottleCount"),
              Count.REFUSED));

  List<MetricSet> declare() {
    List<AwsMetric> metrics = SUMS.stream().map(Sum::metric).toList();
    return List.of(
        new MetricSet(NAMESPACE, List.of("ScheduleGroup"), GroupName.TYPE, metrics, this),
        MetricSet.total(NAMESPACE, metrics, this));
  }

  @Override
  public List<MetricSet.Entry> list(String region, String account, String after, int most) {
    return groups.list(region, account, after, most).stream()
        .map(each -> new MetricSet.Entry(each.displayName(), each.id()))
        .toList();
  }

  /** The default group exists before it is stored, and has no data until then. */
  @Override
  public Optional<MetricSet.Entry> find(String region, String account, String name) {
    return listed(region, account, name)
        .or(() ->
            Optional.of(new MetricSet.Entry(name, 0)).filter(_ -> name.equals(GroupName.DEFAULT)));
  }
}
