package io.tern.node.service;

import io.tern.node.metrics.AwsMetric;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The CloudWatch metrics that a {@link Service} reports in one namespace with the same dimensions.
 *
 * @param type of the resources that the dimensions name; null if they name none of Tern's
 * @param isExclusive whether PutMetricData is kept out of the namespace; otherwise its data is
 *     added to Tern's
 */
public record MetricSet(
    String namespace,
    List<String> dimensions,
    ResourceType.@Nullable Names type,
    List<AwsMetric> metrics,
    Directory directory,
    boolean isExclusive) {
  /** The name of the only entry of a set without dimensions. */
  public static final String TOTAL = "*";

  /**
   * One resource.
   *
   * @param name the values of its dimensions, joined by slashes; only the first may contain one
   * @param has which of the set's metrics it has
   */
  public record Entry(String name, long id, Predicate<AwsMetric> has) {
    public Entry(String name, long id) {
      this(name, id, _ -> true);
    }
  }

  /**
   * Finds resources in the mirror. Their points are stored by id, so only their account can reach
   * them.
   */
  @FunctionalInterface
  public interface Directory {
    /** Those whose names come after the given text, in order. */
    List<Entry> list(String region, String account, String after, int most);

    /** The same from that name on. Names are ASCII. */
    default List<Entry> from(String region, String account, String name, int most) {
      int last = name.length() - 1;
      return list(
          region,
          account,
          name.isEmpty()
              ? ""
              : name.substring(0, last) + (char) (name.charAt(last) - 1) + Character.MAX_VALUE,
          most);
    }

    default Optional<Entry> listed(String region, String account, String name) {
      return from(region, account, name, 1).stream()
          .filter(each -> each.name().equals(name))
          .findFirst();
    }

    /** It may also find what is not listed. */
    default Optional<Entry> find(String region, String account, String name) {
      return listed(region, account, name);
    }

    /** Why the metrics of a resource that is found may miss its failures. */
    default Optional<String> warning(String region, String account, String name) {
      return Optional.empty();
    }

    static <D extends Resource> Directory of(
        DefinitionReader<D> definitions, Function<D, Entry> entry) {
      return (region, account, after, most) ->
          definitions.list(region, account, after, most).stream().map(entry).toList();
    }
  }

  /** A total is listed once its account has one of the resources. */
  private record Total(Directory parts) implements Directory {
    @Override
    public List<Entry> list(String region, String account, String after, int most) {
      return after.compareTo(TOTAL) >= 0 || parts.list(region, account, "", 1).isEmpty()
          ? List.of()
          : find(region, account, TOTAL).stream().toList();
    }

    @Override
    public Optional<Entry> find(String region, String account, String name) {
      return Optional.of(new Entry(TOTAL, AwsMetric.totalOf(region, account)));
    }
  }

  public MetricSet(
      String namespace,
      List<String> dimensions,
      ResourceType.@Nullable Names type,
      List<AwsMetric> metrics,
      Directory directory) {
    this(namespace, dimensions, type, metrics, directory, /* isExclusive= */ false);
  }

  /** A set of a namespace that takes no custom data. */
  public static MetricSet exclusive(
      String namespace,
      String dimension,
      ResourceType.Names type,
      List<AwsMetric> metrics,
      Directory directory) {
    return new MetricSet(
        namespace, List.of(dimension), type, metrics, directory, /* isExclusive= */ true);
  }

  /** Metrics without dimensions, which the service counts under {@link AwsMetric#totalOf}. */
  public static MetricSet total(String namespace, List<AwsMetric> metrics, Directory parts) {
    return new MetricSet(namespace, List.of(), null, metrics, new Total(parts));
  }

  /**
   * Throws if one of AWS's resource types sends in the background, and no alarm could report that
   * it fails.
   */
  public static void requireFailureMetrics(List<ResourceType<?>> types, List<MetricSet> sets) {
    for (ResourceType<?> each : types) {
      if (each.work() != null
          && each.names().type().startsWith("AWS::")
          && sets.stream()
              .filter(set -> each.names().equals(set.type()))
              .flatMap(set -> set.metrics().stream())
              .noneMatch(AwsMetric::showsFailure)) {
        throw new IllegalStateException(
            each.names().type()
                + " sends in the background, but its service declares no metric of failure for it.");
      }
    }
  }
}
