package io.tern.node.metrics;

import io.tern.node.memory.BoundedMaps;
import io.tern.node.outbound.FunctionClient;
import io.tern.node.outbound.FunctionResult;
import io.tern.node.outbound.Outcome;
import io.tern.proto.metrics.SeriesKind;
import io.tern.state.Arn;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Counts Tern's calls of functions for CloudWatch. A function that cannot be reached has an error
 * too.
 */
public final class FunctionMetrics implements FunctionClient.Listener {
  public static final AwsMetric INVOCATIONS =
      AwsMetric.count(SeriesKind.FUNCTION, 0, "Invocations");
  public static final AwsMetric ERRORS = AwsMetric.failure(SeriesKind.FUNCTION, 1, "Errors");
  public static final AwsMetric THROTTLES = AwsMetric.failure(SeriesKind.FUNCTION, 2, "Throttles");
  public static final AwsMetric DURATION =
      AwsMetric.of(SeriesKind.FUNCTION, 3, "Duration", "Milliseconds");
  public static final AwsMetric ITERATOR_AGE =
      AwsMetric.of(SeriesKind.FUNCTION, 4, "IteratorAge", "Milliseconds");
  public static final AwsMetric DESTINATION_FAILURES =
      AwsMetric.failure(SeriesKind.FUNCTION, 5, "DestinationDeliveryFailures");

  public static final List<AwsMetric> ALL =
      List.of(INVOCATIONS, ERRORS, THROTTLES, DURATION, ITERATOR_AGE, DESTINATION_FAILURES);

  private static final String PREFIX = "function:";
  private static final int CACHED_FUNCTIONS = 1_024;

  private final ResourceSamples samples;

  /** The ids of each function's series are hashes, which cost too much for every call. */
  private final Map<String, List<Long>> ids = BoundedMaps.of(CACHED_FUNCTIONS);

  public FunctionMetrics(ResourceSamples samples) {
    this.samples = samples;
  }

  /** The names of a function's series: FunctionName, and FunctionName/Resource. A URL has none. */
  public static List<String> names(String function) {
    return Arn.parse("lambda", function)
        .map(Arn::resource)
        .filter(resource -> resource.startsWith(PREFIX))
        .map(resource -> {
          String qualified = resource.substring(PREFIX.length());
          String name = qualified.split(":", -1)[0];
          return List.of(name, name + "/" + qualified);
        })
        .orElse(List.of());
  }

  public void add(String function, Map<AwsMetric, Long> values) {
    for (long id : ids.computeIfAbsent(function, FunctionMetrics::idsOf)) {
      values.forEach((metric, value) -> samples.add(metric, id, value.doubleValue()));
    }
  }

  private static List<Long> idsOf(String function) {
    return Arn.parse("lambda", function).stream()
        .flatMap(arn ->
            Stream.concat(
                Stream.of(AwsMetric.totalOf(arn.region(), arn.account())),
                names(function).stream()
                    .map(name -> AwsMetric.idOf(arn.region(), arn.account(), name))))
        .toList();
  }

  /** An asynchronous call has ended. */
  @Override
  public void sent(String function, Outcome outcome) {
    count(function, outcome instanceof Outcome.Delivered, outcome.error().equals("429"));
  }

  /** A synchronous call has ended. */
  @Override
  public void returned(String function, FunctionResult result, long nanos) {
    FunctionResult.Cause cause =
        result instanceof FunctionResult.Failed failed ? failed.cause() : null;
    if (cause == FunctionResult.Cause.NO_ROOM) {
      return;
    }
    count(
        function,
        result instanceof FunctionResult.Returned,
        cause == FunctionResult.Cause.THROTTLED);
    if (cause == null || cause.ran()) {
      add(function, Map.of(DURATION, TimeUnit.NANOSECONDS.toMillis(nanos)));
    }
  }

  private void count(String function, boolean isSuccess, boolean isThrottled) {
    add(
        function,
        isThrottled
            ? Map.of(THROTTLES, 1L)
            : Map.of(THROTTLES, 0L, INVOCATIONS, 1L, ERRORS, isSuccess ? 0L : 1L));
  }
}
