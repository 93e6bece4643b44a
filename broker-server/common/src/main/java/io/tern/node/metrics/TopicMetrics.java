package io.tern.node.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.tern.state.TopicId;
import io.tern.state.TopicName;
import io.tern.state.limits.Limits;
import io.tern.topics.filter.FilteredOut;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What becomes of notifications that no queue takes; TopicMatcher tells it once for each message
 * that was stored. The words of the names and reasons are those of CloudWatch.
 */
public final class TopicMetrics {

  /** The labels that deliveries to the world have under the same names. */
  private static final Tags QUEUES =
      Tags.of("protocol", "sqs", "account", "", "topic", "", "subscription", "");

  /**
   * How many notifications of one message went another way than to their queue.
   *
   * @param filteredOut subscriptions that did not want it, by the reason
   * @param deadLettered sent to a dead-letter queue at once
   * @param notDeadLettered lost because the dead-letter queue is not there either
   * @param dropped lost because there should be none
   */
  public record Fates(
      Map<FilteredOut, Integer> filteredOut, int deadLettered, int notDeadLettered, int dropped) {}

  /** The counters of one topic. */
  private record OfTopic(Counter published, Map<FilteredOut, Counter> filteredOut) {
    void count(Map<FilteredOut, Integer> reasons) {
      reasons.forEach(
          (reason, count) -> Objects.requireNonNull(filteredOut.get(reason)).increment(count));
    }
  }

  private final MeterRegistry registry;
  private final ResourceSamples samples;
  private final ConcurrentHashMap<TopicName, OfTopic> topics = new ConcurrentHashMap<>();
  private final OfTopic others;
  private final Counter deadLettered;
  private final Counter notDeadLettered;
  private final Counter dropped;

  public TopicMetrics(MeterRegistry registry, ResourceSamples samples) {
    this.samples = samples;
    this.registry = registry;
    this.others = topic("", MeterName.OTHERS);
    this.deadLettered = counter(MeterName.REDRIVEN, QUEUES);
    this.notDeadLettered = counter(MeterName.NOT_REDRIVEN, QUEUES);
    this.dropped = counter(MeterName.DROPPED, Tags.empty());
  }

  private OfTopic topic(String account, String topic) {
    Tags tags = Tags.of("account", account, "topic", topic);
    Map<FilteredOut, Counter> filteredOut = new EnumMap<>(FilteredOut.class);
    for (FilteredOut reason : FilteredOut.values()) {
      filteredOut.put(reason, counter(MeterName.FILTERED_OUT, tags.and("reason", word(reason))));
    }
    return new OfTopic(counter(MeterName.PUBLISHED, tags), filteredOut);
  }

  /** Two that come at once may be one more than the limit. */
  private OfTopic find(TopicName topic) {
    OfTopic known = topics.get(topic);
    if (known != null) {
      return known;
    }
    return topics.size() < Limits.METERED_TOPICS
        ? topics.computeIfAbsent(topic, _ -> topic(topic.account(), topic.name()))
        : others;
  }

  private Counter counter(MeterName name, Tags tags) {
    return ResourceMeters.counter(registry, name, tags);
  }

  private static String word(FilteredOut reason) {
    return reason.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** A message was stored, and this became of its notifications. */
  public void published(TopicName topic, Fates fates) {
    OfTopic meters = find(topic);
    meters.published().increment();
    meters.count(fates.filteredOut());
    deadLettered.increment(fates.deadLettered());
    notDeadLettered.increment(fates.notDeadLettered());
    dropped.increment(fates.dropped());
  }

  /** The same for CloudWatch, which also has its size and the notifications that went to queues. */
  public void sample(TopicId topic, long bytes, int queued, Fates fates) {
    long id = topic.number();
    samples.add(SnsMetrics.PUBLISHED, id, 1);
    samples.add(SnsMetrics.PUBLISH_SIZE, id, (double) bytes);
    samples.add(SnsMetrics.DELIVERED, id, 1, queued);
    samples.add(SnsMetrics.FAILED, id, 0, queued);
    samples.add(
        SnsMetrics.FAILED,
        id,
        1,
        (long) fates.deadLettered() + fates.notDeadLettered() + fates.dropped());
    samples.add(SnsMetrics.REDRIVEN, id, 1, fates.deadLettered());
    samples.add(SnsMetrics.NOT_REDRIVEN, id, 1, fates.notDeadLettered());
    sampleFilteredOut(id, fates.filteredOut());
  }

  /** Filters that were applied after the publish have rejected a message. */
  public void filteredOut(TopicId topic, TopicName name, Map<FilteredOut, Integer> reasons) {
    find(name).count(reasons);
    sampleFilteredOut(topic.number(), reasons);
  }

  private void sampleFilteredOut(long id, Map<FilteredOut, Integer> reasons) {
    reasons.forEach((reason, count) -> {
      samples.add(SnsMetrics.FILTERED_OUT, id, 1, count);
      samples.add(SnsMetrics.filteredOut(reason), id, 1, count);
    });
  }

  /** One that was on its way went nowhere. */
  public void dropped() {
    dropped.increment();
  }
}
