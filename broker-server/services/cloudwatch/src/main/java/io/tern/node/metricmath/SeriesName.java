package io.tern.node.metricmath;

import com.google.common.hash.Hashing;
import io.tern.proto.cloudwatch.Dimension;
import io.tern.proto.cloudwatch.Metric;
import io.tern.proto.metrics.IndexRow;
import io.tern.proto.metrics.SeriesId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Names a series within an account and region. */
public record SeriesName(String namespace, String metric, Map<String, String> dimensions) {
  public static SeriesName of(String namespace, String metric, List<Dimension> dimensions) {
    Map<String, String> sorted = new TreeMap<>();
    dimensions.forEach(each -> sorted.put(each.getName(), each.getValue()));
    return new SeriesName(namespace, metric, sorted);
  }

  public static SeriesName of(Metric metric) {
    return of(metric.getNamespace(), metric.getMetricName(), metric.getDimensionsList());
  }

  public Metric toMetric() {
    Metric.Builder result = Metric.newBuilder().setNamespace(namespace).setMetricName(metric);
    dimensions.forEach(
        (name, value) -> result.addDimensionsBuilder().setName(name).setValue(value));
    return result.build();
  }

  /** The id of a custom series. It is stored, so the way to compute it never changes. */
  public SeriesId id(String region) {
    long hash =
        Hashing.sha256()
            .hashBytes(
                IndexRow.newBuilder().setRegion(region).setMetric(toMetric()).build().toByteArray())
            .asLong();
    return SeriesId.newBuilder().setId(hash >>> 1).build();
  }
}
