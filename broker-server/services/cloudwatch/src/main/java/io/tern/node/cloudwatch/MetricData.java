package io.tern.node.cloudwatch;

import com.google.protobuf.Message;
import io.tern.node.api.Replies;
import io.tern.node.config.RandomIds;
import io.tern.node.metricmath.Samples;
import io.tern.node.metricmath.SeriesName;
import io.tern.node.metricstore.MetricLimits;
import io.tern.proto.cloudwatch.MetricDatum;
import io.tern.proto.cloudwatch.PutMetricDataRequest;
import io.tern.proto.cloudwatch.StatisticSet;
import io.tern.proto.metrics.Aggregate;
import io.tern.proto.metrics.IndexRow;
import io.tern.proto.metrics.PointRow;
import io.tern.proto.metrics.PointWrite;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks the data of PutMetricData, and makes one point of each datum. */
final class MetricData {
  private static final double LARGEST_VALUE = Math.pow(2, 360);
  private static final int NAMESPACE_CHARACTERS = 255;
  private static final Pattern UNITS =
      Pattern.compile(
          "Seconds|(Micro|Milli)seconds|Percent|None|(Count|Bytes|Bits|(Kilo|Mega|Giga|Tera)b(ytes|its))(/Second)?");

  private MetricData() {}

  /** Runs before the permission check, which compares the namespace with patterns. */
  static void checkNamespace(Message request) {
    if (request instanceof PutMetricDataRequest put) {
      String namespace = put.getNamespace();
      if (namespace.isEmpty()) {
        throw required("Namespace");
      }
      if (namespace.length() > NAMESPACE_CHARACTERS || namespace.startsWith(":")) {
        throw Replies.invalid(
            "The parameter Namespace must have at most %d characters and not start with a colon."
                .formatted(NAMESPACE_CHARACTERS));
      }
    }
  }

  static TernException required(String parameter) {
    return new TernException(
        ErrorCode.MISSING_PARAMETER, "The parameter " + parameter + " is required.");
  }

  static void checkUnit(String unit, String parameter) {
    if (!unit.isEmpty() && !UNITS.matcher(unit).matches()) {
      throw Replies.invalid(
          "The parameter "
              + parameter
              + " must be a unit of CloudWatch, such as Count, Seconds, Bytes, Percent or None.");
    }
  }

  static List<PointWrite> points(
      String region, PutMetricDataRequest request, long nowMillis, long realMillis) {
    List<MetricDatum> data = new ArrayList<>(request.getMetricDataList());
    request.getEntityMetricDataList().forEach(each -> data.addAll(each.getMetricDataList()));
    if (data.size() > MetricLimits.PUT_METRICS) {
      throw tooMany("MetricData", MetricLimits.PUT_METRICS);
    }

    long firstWriter = RandomIds.next().getLeastSignificantBits();
    List<PointWrite> points = new ArrayList<>();
    for (int i = 0; i < data.size(); i++) {
      MetricDatum datum = data.get(i);
      String place = "MetricData.member." + (i + 1);
      long millis = datum.hasTimestamp() ? datum.getTimestamp() : nowMillis;
      // In test mode, clients do not know that the node's clock is ahead.
      if (millis < Math.min(nowMillis, realMillis) - TimeUnit.DAYS.toMillis(14)) {
        throw Replies.invalid(
            "The parameter " + place + ".Timestamp must specify a time within the past two weeks.");
      }
      if (millis > nowMillis + TimeUnit.HOURS.toMillis(2)) {
        throw Replies.invalid(
            "The parameter "
                + place
                + ".Timestamp must specify a time no more than two hours in the future.");
      }
      checkUnit(datum.getUnit(), place + ".Unit");
      SeriesName name =
          SeriesName.of(request.getNamespace(), datum.getMetricName(), datum.getDimensionsList());
      if (name.dimensions().size() < datum.getDimensionsCount()) {
        throw Replies.invalid("The parameter " + place + ".Dimensions has a name twice.");
      }
      PointWrite.Builder point =
          PointWrite.newBuilder()
              .setSeries(name.id(region))
              .setSeconds(millis / 1_000)
              .setWriter(firstWriter + i)
              .setIndex(
                  IndexRow.newBuilder()
                      .setRegion(region)
                      .setMetric(name.toMetric())
                      .setWrittenSeconds(nowMillis / 1_000));
      samples(datum, place)
          .filter(each -> each.count() > 0)
          .reduce(Samples::plus)
          .ifPresent(all -> points.add(point.setRow(row(all, datum)).build()));
    }
    return points;
  }

  private static PointRow.Builder row(Samples all, MetricDatum datum) {
    return PointRow.newBuilder()
        .addAggregates(
            Aggregate.newBuilder()
                .setCount(all.count())
                .setSum(all.sum())
                .setMinimum(all.minimum())
                .setMaximum(all.maximum())
                .setUnit(datum.getUnit().isEmpty() ? "None" : datum.getUnit())
                .setHighResolution(datum.getStorageResolution() == 1));
  }

  private static Stream<Samples> samples(MetricDatum datum, String place) {
    int values = datum.getValuesCount();
    if (datum.hasValue() && (values > 0 || datum.hasStatisticValues())) {
      throw new TernException(
          ErrorCode.INVALID_PARAMETER_COMBINATION,
          "The parameters %1$s.Value and %1$s.%2$s are mutually exclusive and you have specified both."
              .formatted(place, values > 0 ? "Values" : "StatisticValues"));
    }
    if (datum.getCountsCount() > 0 && datum.getCountsCount() != values) {
      throw Replies.invalid(
          "The parameters %1$s.Values and %1$s.Counts must be of the same size.".formatted(place));
    }
    if (values > MetricLimits.PUT_VALUES) {
      throw tooMany(place + ".Values", MetricLimits.PUT_VALUES);
    }
    if (datum.hasValue()) {
      return Stream.of(Samples.of(checked(datum.getValue(), place + ".Value")));
    }
    if (datum.hasStatisticValues()) {
      StatisticSet set = datum.getStatisticValues();
      String member = place + ".StatisticValues";
      return Stream.of(
          new Samples(
              count(set.getSampleCount(), member),
              checked(set.getSum(), member),
              checked(set.getMinimum(), member),
              checked(set.getMaximum(), member)));
    }
    if (values == 0) {
      throw new TernException(
          ErrorCode.INVALID_PARAMETER_COMBINATION,
          "One of the parameters Value, Values and StatisticValues of "
              + place
              + " must be specified.");
    }
    String member = place + ".Values";
    return IntStream.range(0, values)
        .mapToObj(i -> {
          double value = checked(datum.getValues(i), member);
          double count = datum.getCountsCount() == 0 ? 1 : count(datum.getCounts(i), member);
          return new Samples(count, count * value, value, value);
        });
  }

  private static double count(double count, String parameter) {
    if (count < 0) {
      throw Replies.invalid("The parameter " + parameter + " has a negative count.");
    }
    return checked(count, parameter);
  }

  static double checked(double value, String parameter) {
    if (Double.isNaN(value) || Math.abs(value) > LARGEST_VALUE) {
      throw Replies.invalid("The value " + value + " for parameter " + parameter + " is invalid.");
    }
    return value;
  }

  private static TernException tooMany(String collection, int most) {
    return Replies.invalid(
        "The collection " + collection + " must not have a size greater than " + most + ".");
  }
}
