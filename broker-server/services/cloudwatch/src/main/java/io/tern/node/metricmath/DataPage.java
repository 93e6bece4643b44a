package io.tern.node.metricmath;

import io.tern.node.metricstore.MetricLimits;
import io.tern.proto.cloudwatch.GetMetricDataRequest;
import io.tern.proto.cloudwatch.GetMetricDataResult;
import io.tern.proto.cloudwatch.MetricDataQuery;
import io.tern.proto.cloudwatch.MetricDataResult;
import io.tern.protocols.TernException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * One page of GetMetricData: a range of time in all results. It computes only about as much of the
 * request's range as it returns. A position is a time, negated for the descending order, so that
 * one comparison serves both.
 */
public final class DataPage {
  /** How often a page tries a longer or shorter slice, and the most by which one grows. */
  private static final int ATTEMPTS = 8;

  private static final int GROWTH = 16;

  /** A small page still computes so many points, so that it can tell which results are complete. */
  private static final int LEAST_POINTS = 10_000;

  /** How far before and after the present there usually is data. Beyond it a slice costs little. */
  private static final long PAST_SECONDS = 30 * 86_400L;

  private static final long FUTURE_SECONDS = 3 * 3_600L;

  /**
   * The results before the position {@code end}, and the fraction of a {@link Budget} that they
   * took.
   */
  private record Computed(
      List<Queries.Result> results, long end, boolean isTruncated, double used) {}

  private final List<MetricDataQuery> queries;
  private final ReadRange range;
  private final Labels labels;
  private final Map<String, List<SeriesName>> searches = new HashMap<>();
  private final long sign;
  private final int most;
  private final long first;
  private final long rangeEnd;
  private boolean needsWholeRange;

  /**
   * @param position where the page begins; {@code Long.MIN_VALUE} for the first
   */
  public DataPage(GetMetricDataRequest request, ReadRange range, Labels labels, long position) {
    this.queries = request.getMetricDataQueriesList();
    this.range = range;
    this.labels = labels;
    this.sign = request.getScanBy().equals("TimestampAscending") ? 1 : -1;
    this.most =
        Math.min(
            request.hasMaxDatapoints() ? request.getMaxDatapoints() : Integer.MAX_VALUE,
            MetricLimits.PAGE_POINTS);
    this.rangeEnd = sign > 0 ? range.end() : 1 - range.first();
    this.first = Math.clamp(position, sign > 0 ? range.first() : 1 - range.end(), rangeEnd);
  }

  /**
   * @param token makes the NextToken of a position
   */
  public GetMetricDataResult read(LongFunction<String> token) {
    Computed computed = computeEnough();
    long[] all = computed.results().stream().flatMapToLong(this::positions).sorted().toArray();
    long end =
        Arrays.stream(all)
            .skip(most)
            .filter(each -> each > all[0])
            .findFirst()
            .orElse(computed.end());
    GetMetricDataResult.Builder result = GetMetricDataResult.newBuilder();
    for (Queries.Result each : computed.results()) {
      boolean mayHaveMore = computed.end() < rangeEnd || positions(each).anyMatch(at -> at >= end);
      MetricDataResult.Builder page =
          result
              .addMetricDataResultsBuilder()
              .setId(each.id())
              .setLabel(each.series().label())
              .setStatusCode(mayHaveMore ? "PartialData" : "Complete");
      positions(each)
          .filter(at -> at < end)
          .sorted()
          .forEach(
              at -> page.addTimestamps(1_000 * sign * at).addValues(each.series().at(sign * at)));
    }
    if (computed.isTruncated()) {
      result
          .addMessagesBuilder()
          .setCode("MaxMetricsExceeded")
          .setValue("Maximum number of allowed metrics exceeded");
    }
    return (end < rangeEnd ? result.setNextToken(token.apply(end)) : result).build();
  }

  private LongStream positions(Queries.Result result) {
    return result.series().times().map(time -> sign * time).filter(at -> at >= first);
  }

  /**
   * Begins with a slice that dense series would fill. It grows if they are sparse, and shrinks if
   * it exceeds the budget.
   */
  private Computed computeEnough() {
    long newest = Math.min(range.end(), range.now() + FUTURE_SECONDS);
    long dataStart = Math.max(first, sign > 0 ? newest - PAST_SECONDS : -newest);
    long dataEnd = sign > 0 ? newest : PAST_SECONDS - newest;
    long end = Math.min(rangeEnd, dataStart + denseSeconds());
    Computed best = null;
    for (int attempt = 1; ; attempt++) {
      try {
        best = compute(end);
      } catch (TernException error) {
        if (best != null) {
          return best;
        }
        if (!(error instanceof Budget.Exceeded) || needsWholeRange || attempt == ATTEMPTS / 2) {
          throw error;
        }
        end = first + Math.ceilDiv(end - first, GROWTH);
        continue;
      }
      double points = (double) best.results().stream().flatMapToLong(this::positions).count();
      double growth = Math.min(GROWTH, Math.min(most / points, 0.9 / best.used()));
      long next = dataStart + (long) (growth * (double) (end - dataStart));
      boolean reachesEnd = growth > 1 && next >= Math.min(dataEnd, rangeEnd);
      if (best.end() == rangeEnd
          || next <= end
          || (growth < 2 && !reachesEnd)
          || attempt == ATTEMPTS) {
        return best;
      }
      end = reachesEnd ? rangeEnd : next;
    }
  }

  /** The time that fills a page if no point is missing and each search finds all that it may. */
  private long denseSeconds() {
    double pointsPerSecond =
        queries.stream()
            .mapToDouble(each ->
                each.hasMetricStat()
                    ? 1.0 / each.getMetricStat().getPeriod()
                    : (each.getExpression().contains("SEARCH") ? MetricLimits.LISTED_METRICS : 1)
                        / 60.0)
            .sum();
    return Math.max(1, Math.round(Math.max(most, LEAST_POINTS) / pointsPerSecond));
  }

  private Computed compute(long end) {
    MetricSource source =
        needsWholeRange
            ? range.slice(range.first(), range.end())
            : sign > 0 ? range.slice(first, end) : range.slice(1 - end, 1 - first);
    Queries evaluation = new Queries(queries, source, labels, searches);
    List<Queries.Result> results;
    try {
      results = evaluation.evaluate();
    } finally {
      // Also after an exceeded budget, so that no shorter slice is tried in vain.
      needsWholeRange |= evaluation.needsWholeRange();
    }
    if (evaluation.needsWholeRange() && source.isPartial()) {
      return compute(rangeEnd);
    }
    return new Computed(results, end, evaluation.isTruncated(), source.budget().used());
  }
}
