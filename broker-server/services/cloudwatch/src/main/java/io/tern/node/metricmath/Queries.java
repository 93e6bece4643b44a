package io.tern.node.metricmath;

import io.tern.node.api.Replies;
import io.tern.node.metricstore.MetricLimits;
import io.tern.proto.cloudwatch.MetricDataQuery;
import io.tern.proto.cloudwatch.MetricStat;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Evaluates the queries of one GetMetricData or one alarm, each at most once. */
public final class Queries {
  private static final int DEFAULT_PERIOD_SECONDS = 300;

  /** One series of a query that returns data. */
  public record Result(String id, TimeSeries series) {}

  private final MetricSource source;
  private final Map<String, MetricDataQuery> byId = new LinkedHashMap<>();
  private final Map<String, Value> values = new HashMap<>();
  private final Set<String> inProgress = new HashSet<>();
  private final List<MetricStat> stats;
  private final Labels labels;
  private final Function<SeriesName, String> defaultNames;
  private final Map<String, List<SeriesName>> searches;
  private boolean needsWholeRange;
  private boolean isTruncated;

  /**
   * @param searches what each search has found; evaluations of the same request share it
   */
  Queries(
      List<MetricDataQuery> queries,
      MetricSource source,
      Labels labels,
      Map<String, List<SeriesName>> searches) {
    this.labels = labels;
    this.searches = searches;
    this.source = source;
    this.stats = stats(queries);
    this.defaultNames = Labels.defaults(names(), /* hasAllDimensions= */ false);
    queries.forEach(each -> byId.put(each.getId(), each));
    needsWholeRange = queries.stream().anyMatch(each -> Labels.summarizes(each.getLabel()));
  }

  /** The results of queries that have passed {@link #check}. It throws for a bad expression. */
  public static List<Result> evaluate(List<MetricDataQuery> queries, MetricSource source) {
    return new Queries(
            queries, source, new Labels("", "", ZoneOffset.UTC, source.end()), new HashMap<>())
        .evaluate();
  }

  List<Result> evaluate() {
    source.prepare(names());
    byId.values().stream().filter(MetricDataQuery::hasMetricStat).forEach(this::compute);
    List<Result> results = new ArrayList<>();
    long returnedPoints = 0;
    for (MetricDataQuery query : byId.values()) {
      compute(query);
      if (returnsData(query)) {
        for (TimeSeries each : results(query, MetricLimits.REQUEST_SERIES - results.size())) {
          returnedPoints += each.times().count();
          results.add(new Result(query.getId(), each));
        }
      }
      if (returnedPoints > MetricLimits.REQUEST_POINTS) {
        throw new Budget.Exceeded();
      }
    }
    return results;
  }

  private List<SeriesName> names() {
    return stats.stream().map(each -> SeriesName.of(each.getMetric())).toList();
  }

  /**
   * Notes that a result depends on points at other times, so a part of the range would give other
   * values.
   */
  void requireWholeRange() {
    needsWholeRange = true;
  }

  boolean needsWholeRange() {
    return needsWholeRange;
  }

  /** Whether series were left out because there are too many. */
  boolean isTruncated() {
    return isTruncated;
  }

  private <T> List<T> truncated(List<T> all, int most) {
    isTruncated |= all.size() > most;
    return all.subList(0, Math.min(all.size(), most));
  }

  public static List<MetricStat> stats(List<MetricDataQuery> queries) {
    return queries.stream()
        .filter(MetricDataQuery::hasMetricStat)
        .map(MetricDataQuery::getMetricStat)
        .toList();
  }

  public static boolean returnsData(MetricDataQuery query) {
    return !query.hasReturnData() || query.getReturnData();
  }

  /** Checks all but the expressions. The member is the list's name in the request. */
  public static void check(List<MetricDataQuery> queries, String member, String account) {
    Set<String> ids = new HashSet<>();
    for (MetricDataQuery query : queries) {
      String place = member + ".member." + (ids.size() + 1);
      if (!Expression.isId(query.getId())) {
        throw invalid(
            "The value %s for parameter %s.Id is not matching the expected pattern ^[a-z][a-zA-Z0-9_]*$."
                .formatted(query.getId(), place));
      }
      if (!ids.add(query.getId())) {
        throw invalid("The values for parameter Id in " + member + " are not unique.");
      }
      if (query.hasMetricStat() == query.hasExpression()) {
        throw invalid(
            "Exactly one of %1$s.Expression and %1$s.MetricStat must be specified."
                .formatted(place));
      }
      if (query.hasAccountId() && !query.getAccountId().equals(account)) {
        throw invalid("Tern does not support the metrics of other accounts.");
      }
    }
    stats(queries).forEach(Queries::check);
  }

  private static void check(MetricStat query) {
    Samples.check(query.getStat());
    checkPeriod(query.getPeriod());
  }

  public static void checkPeriod(int seconds) {
    if (seconds < 1 || (seconds % 60 != 0 && !List.of(1, 5, 10, 20, 30).contains(seconds))) {
      throw Replies.invalid("The parameter Period must be 1, 5, 10, 20, 30 or a multiple of 60.");
    }
  }

  /** CloudWatch's ValidationError. */
  public static TernException invalid(String message) {
    return new TernException(ErrorCode.VALIDATION_EXCEPTION, message);
  }

  /** What an expression refers to is computed before it, so that their depths do not multiply. */
  private void compute(MetricDataQuery query) {
    String id = query.getId();
    if (values.containsKey(id)) {
      return;
    }
    if (query.hasMetricStat()) {
      values.put(
          id, labelled(read(query.getMetricStat(), defaultLabel(query.getMetricStat())), query));
      return;
    }
    try {
      if (!inProgress.add(id)) {
        throw new BadExpression("It refers to itself");
      }
      if (inProgress.size() > MetricLimits.EXPRESSION_DEPTH) {
        throw BadExpression.tooDeep();
      }
      for (Tokens ids = Expression.split(query.getExpression()); !ids.peek().isEmpty(); ) {
        Optional.ofNullable(byId.get(ids.next())).ifPresent(this::compute);
      }
      Value value =
          new Expression(Expression.split(query.getExpression()), this, functions(query))
              .evaluate();
      if (value instanceof Value.Text) {
        throw new BadExpression("Its result is a string");
      }
      values.put(id, value);
      inProgress.remove(id);
    } catch (BadExpression mistake) {
      throw invalid("Error in expression '" + id + "': " + mistake.getMessage());
    }
  }

  private Functions functions(MetricDataQuery query) {
    int usualSeconds = stats.isEmpty() ? DEFAULT_PERIOD_SECONDS : stats.getFirst().getPeriod();
    return new Functions(this, source, query.hasPeriod() ? query.getPeriod() : usualSeconds);
  }

  private List<TimeSeries> results(MetricDataQuery query, int most) {
    Value value = evaluated(query.getId());
    List<TimeSeries> all = functions(query).array(List.of(value)).series();
    if (query.hasMetricStat()) {
      return truncated(all, most);
    }
    boolean isArray = value instanceof Value.Array;
    // REMOVE_EMPTY can leave one series on this page and several on the next.
    boolean mayBeSeveral = all.size() > 1 || (isArray && source.isPartial());
    MetricDataQuery template =
        mayBeSeveral && !query.getLabel().isEmpty() && !query.getLabel().contains("${")
            ? query.toBuilder().setLabel(query.getLabel() + " ${LABEL}").build()
            : query;
    return truncated(all, most).stream()
        .map(each -> labelled(isArray ? each : each.withLabel(query.getId()), template))
        .toList();
  }

  Value evaluated(String id) {
    return Optional.ofNullable(values.get(id))
        .orElseThrow(() -> new BadExpression("No query has the id " + id));
  }

  /** The metrics whose ids contain the text. */
  List<Value> metrics(String text) {
    source.budget().spend(byId.size());
    return byId.values().stream()
        .filter(each -> each.hasMetricStat() && each.getId().contains(text))
        .map(each -> evaluated(each.getId()))
        .toList();
  }

  Value.Array search(String terms, String statistic, int periodSeconds) {
    MetricStat query = MetricStat.newBuilder().setStat(statistic).setPeriod(periodSeconds).build();
    check(query);
    List<SeriesName> found =
        truncated(
            searches.computeIfAbsent(
                terms,
                _ ->
                    source
                        .names()
                        .filter(Search.parse(terms, source.budget()))
                        .limit(MetricLimits.LISTED_METRICS + 1L)
                        .toList()),
            MetricLimits.LISTED_METRICS);
    source.prepare(found);
    Function<SeriesName, String> label = Labels.defaults(found, /* hasAllDimensions= */ true);
    return new Value.Array(
        found.stream()
            .map(name ->
                read(query.toBuilder().setMetric(name.toMetric()).build(), label.apply(name)))
            .toList());
  }

  private TimeSeries read(MetricStat query, String label) {
    source.budget().hold(query.getSerializedSize() / 4);
    NavigableMap<Long, Samples> periods = source.read(query);
    return TimeSeries.of(
        label,
        query,
        periods.keySet().stream().mapToLong(each -> each),
        time -> Objects.requireNonNull(periods.get(time)).get(query.getStat()),
        source.budget());
  }

  private String defaultLabel(MetricStat query) {
    return defaultNames.apply(SeriesName.of(query.getMetric()))
        + (stats.stream().allMatch(each -> each.getStat().equals(query.getStat()))
            ? ""
            : " " + query.getStat())
        + (stats.stream().allMatch(each -> each.getPeriod() == query.getPeriod())
            ? ""
            : " " + query.getPeriod());
  }

  private TimeSeries labelled(TimeSeries series, MetricDataQuery query) {
    return series.withLabel(labels.fill(query.getLabel(), series, source.budget()));
  }
}
