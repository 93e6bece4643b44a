package io.tern.node.events;

import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.metrics.AwsMetric;
import io.tern.node.metrics.ResourceSamples;
import io.tern.node.raft.RaftFailure;
import io.tern.node.service.MetricSet;
import io.tern.node.service.NodeContext;
import io.tern.node.timers.TargetCounts.Count;
import io.tern.node.timers.TargetCounts.Sum;
import io.tern.proto.events.PutEventsRequest;
import io.tern.proto.events.PutEventsResult;
import io.tern.proto.metrics.SeriesKind;
import io.tern.protocols.TernException;
import io.tern.state.limits.Limits;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The CloudWatch metrics of rules, and of PutEvents. */
final class EventsMetrics {
  private static final String NAMESPACE = "AWS/Events";
  static final List<Sum> SUMS =
      List.of(
          new Sum(AwsMetric.count(SeriesKind.RULE, 0, "MatchedEvents"), Count.TRIGGERED),
          new Sum(AwsMetric.count(SeriesKind.RULE, 1, "TriggeredRules"), Count.TRIGGERED),
          new Sum(
              AwsMetric.count(SeriesKind.RULE, 2, "Invocations"),
              Count.DELIVERED,
              Count.DEAD_LETTER,
              Count.DISCARDED),
          new Sum(
              AwsMetric.count(SeriesKind.RULE, 3, "InvocationAttempts"),
              Count.DELIVERED,
              Count.ATTEMPT_FAILED),
          new Sum(
              AwsMetric.count(SeriesKind.RULE, 4, "SuccessfulInvocationAttempts"), Count.DELIVERED),
          new Sum(AwsMetric.count(SeriesKind.RULE, 5, "RetryInvocationAttempts"), Count.RETRIED),
          new Sum(
              AwsMetric.failure(SeriesKind.RULE, 6, "FailedInvocations"),
              Count.DEAD_LETTER,
              Count.DISCARDED,
              Count.DENIED),
          new Sum(AwsMetric.failure(SeriesKind.RULE, 7, "InvocationsSentToDlq"), Count.DEAD_LETTER),
          new Sum(
              AwsMetric.failure(SeriesKind.RULE, 8, "InvocationsFailedToBeSentToDlq"),
              Count.DEAD_LETTER_FAILED),
          new Sum(AwsMetric.failure(SeriesKind.RULE, 9, "ThrottledRules"), Count.REFUSED),
          new Sum(
              AwsMetric.failure(SeriesKind.RULE, 12, "DeadLetterInvocations"), Count.LOOP_STOPPED));
  private static final AwsMetric ENTRIES =
      AwsMetric.count(SeriesKind.RULE, 10, "PutEventsEntriesCount");
  private static final AwsMetric FAILED_ENTRIES =
      AwsMetric.failure(SeriesKind.RULE, 11, "PutEventsFailedEntriesCount");
  private static final AwsMetric CALLS =
      AwsMetric.count(SeriesKind.RULE, 13, "PutEventsApproximateCallCount");
  private static final AwsMetric FAILED_CALLS =
      AwsMetric.failure(SeriesKind.RULE, 14, "PutEventsApproximateFailedCount");
  private static final AwsMetric THROTTLED_CALLS =
      AwsMetric.failure(SeriesKind.RULE, 15, "PutEventsApproximateThrottledCount");
  private static final AwsMetric SUCCESSFUL_CALLS =
      AwsMetric.count(SeriesKind.RULE, 16, "PutEventsApproximateSuccessCount");

  /**
   * As on AWS, the rules of the default bus are listed without their bus. They can be read with it
   * too.
   */
  private record RuleNames(Rules rules, boolean hasBus) implements MetricSet.Directory {
    @Override
    public List<MetricSet.Entry> list(String region, String account, String after, int most) {
      return rules
          .list(
              region,
              account,
              hasBus ? after : BusName.DEFAULT + "/" + after,
              hasBus ? Limits.RESOURCES : most)
          .stream()
          .filter(rule -> rule.name().bus().isDefault() != hasBus)
          .limit(most)
          .map(RuleNames::entry)
          .toList();
    }

    @Override
    public Optional<MetricSet.Entry> find(String region, String account, String name) {
      int slash = hasBus ? name.lastIndexOf('/') : -1;
      BusName bus =
          new BusName(region, account, hasBus ? name.substring(0, slash) : BusName.DEFAULT);
      return rules.known(new RuleName(bus, name.substring(slash + 1))).map(RuleNames::entry);
    }

    static MetricSet.Entry entry(EventRule rule) {
      return new MetricSet.Entry(rule.name().path(), rule.id());
    }
  }

  private EventsMetrics() {}

  static List<MetricSet> declare(Rules rules) {
    List<AwsMetric> metrics = SUMS.stream().map(Sum::metric).toList();
    return List.of(
        new MetricSet(
            NAMESPACE,
            List.of("RuleName"),
            RuleName.TYPE,
            metrics,
            new RuleNames(rules, /* hasBus= */ false)),
        new MetricSet(
            NAMESPACE,
            List.of("EventBusName", "RuleName"),
            RuleName.TYPE,
            metrics,
            new RuleNames(rules, /* hasBus= */ true)),
        new MetricSet(
            NAMESPACE,
            List.of("EventBusName"),
            null,
            metrics,
            (region, account, after, most) ->
                rules.list(region, account, "", Limits.RESOURCES).stream()
                    .map(rule -> rule.name().bus().name())
                    .filter(bus -> bus.compareTo(after) > 0)
                    .distinct()
                    .sorted()
                    .limit(most)
                    .map(bus -> new MetricSet.Entry(bus, AwsMetric.idOf(region, account, bus)))
                    .toList()),
        MetricSet.total(
            NAMESPACE,
            Stream.concat(
                    metrics.stream(),
                    Stream.of(
                        ENTRIES,
                        FAILED_ENTRIES,
                        CALLS,
                        FAILED_CALLS,
                        THROTTLED_CALLS,
                        SUCCESSFUL_CALLS))
                .toList(),
            MetricSet.Directory.of(rules, RuleNames::entry)));
  }

  /** Counts a call of PutEvents. Without a result, all its entries have failed. */
  static void countPut(
      NodeContext node,
      Caller caller,
      PutEventsRequest request,
      @Nullable Message result,
      @Nullable Throwable failure) {
    ResourceSamples samples = node.metrics().resourceSamples();
    long total = AwsMetric.totalOf(caller.region(), caller.account());
    samples.add(CALLS, total, 1);
    samples.add(SUCCESSFUL_CALLS, total, failure == null ? 1 : 0);
    samples.add(FAILED_CALLS, total, failure == null ? 0 : 1);
    samples.add(
        THROTTLED_CALLS,
        total,
        failure != null
                && RaftFailure.causeOf(failure) instanceof TernException error
                && error.code().isThrottling()
            ? 1
            : 0);
    samples.add(ENTRIES, total, request.getEntriesCount());
    samples.add(
        FAILED_ENTRIES,
        total,
        result instanceof PutEventsResult put
            ? put.getFailedEntryCount()
            : request.getEntriesCount());
  }
}
