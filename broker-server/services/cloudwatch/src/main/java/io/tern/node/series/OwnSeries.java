package io.tern.node.series;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.metricmath.SeriesName;
import io.tern.node.metrics.AwsMetric;
import io.tern.node.service.DefinitionReader;
import io.tern.node.service.Resource;
import io.tern.proto.metrics.SeriesId;
import io.tern.state.QueueName;
import io.tern.state.catalogue.QueueDefinition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the resources behind Tern's own series in the mirror. Their points are stored by id, so
 * only their account can reach them.
 */
public final class OwnSeries {
  /** The resources of one namespace. */
  @FunctionalInterface
  public interface Directory {
    /** Those of an account whose names come after the given text, with their ids, in order. */
    List<Map.Entry<String, Long>> list(String region, String account, String after, int most);

    static <D extends Resource> Directory of(
        DefinitionReader<D> definitions, ToLongFunction<D> id) {
      return (region, account, after, most) ->
          definitions.list(region, account, after, most).stream()
              .map(each -> Map.entry(each.displayName(), id.applyAsLong(each)))
              .toList();
    }
  }

  /** Where a series is stored, and its queue if it has one. */
  public record Found(AwsMetric metric, SeriesId id, @Nullable QueueDefinition queue) {}

  private static final int PAGE = 128;

  private final CatalogueMirror mirror;
  private final Directory streams;
  private final Directory deliveryStreams;

  public OwnSeries(CatalogueMirror mirror, Directory streams, Directory deliveryStreams) {
    this.mirror = mirror;
    this.streams = streams;
    this.deliveryStreams = deliveryStreams;
  }

  private List<Map.Entry<String, Long>> list(
      Namespace namespace, String region, String account, String after, int most) {
    return switch (namespace) {
      case SQS ->
          mirror.list(account, "", after, most).stream()
              .map(each -> Map.entry(each.name().name(), each.queue().number()))
              .toList();
      case SNS ->
          mirror.topics().list(region, account, after, most).stream()
              .map(each -> Map.entry(each.name().name(), each.topic().number()))
              .toList();
      case KINESIS -> streams.list(region, account, after, most);
      case FIREHOSE -> deliveryStreams.list(region, account, after, most);
    };
  }

  /** Empty if Tern has no such metric or resource. */
  public Optional<Found> find(String region, String account, SeriesName series) {
    Namespace namespace = Namespace.of(series.namespace()).orElse(null);
    String name = namespace == null ? "" : namespace.resource(series).orElse("");
    if (namespace == null || name.isEmpty()) {
      return Optional.empty();
    }
    QueueDefinition queue =
        namespace == Namespace.SQS ? mirror.find(new QueueName(account, name)).orElse(null) : null;
    return list(namespace, region, account, justBefore(name), 1).stream()
        .filter(each -> each.getKey().equals(name))
        .flatMap(resource ->
            namespace.metrics().stream()
                .filter(
                    each -> each.text().equals(series.metric()) && Namespace.applies(each, name))
                .map(metric ->
                    new Found(
                        metric,
                        SeriesId.newBuilder()
                            .setKind(metric.kind())
                            .setId(resource.getValue())
                            .build(),
                        queue)))
        .findFirst();
  }

  /** The series of the resource with that name, and of all after it. */
  Stream<SeriesName> names(Namespace namespace, String region, String account, String first) {
    List<AwsMetric> metrics = namespace.metrics();
    return Stream.iterate(
            list(namespace, region, account, justBefore(first), PAGE),
            page -> !page.isEmpty(),
            page -> list(namespace, region, account, page.getLast().getKey(), PAGE))
        .flatMap(List::stream)
        .map(Map.Entry::getKey)
        .flatMap(name ->
            metrics.stream()
                .filter(each -> Namespace.applies(each, name))
                .map(each -> namespace.series(each, name)));
  }

  /** A text that sorts after all earlier names, which are ASCII. */
  private static String justBefore(String name) {
    int last = name.length() - 1;
    return name.isEmpty()
        ? ""
        : name.substring(0, last) + (char) (name.charAt(last) - 1) + Character.MAX_VALUE;
  }
}
