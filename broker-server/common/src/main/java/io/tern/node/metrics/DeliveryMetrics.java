package io.tern.node.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.tern.node.outbound.Outcome;
import io.tern.state.TopicId;
import io.tern.state.TopicName;
import io.tern.state.limits.DeliveryLimits;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * How deliveries to the world went, for each subscription with deliveries; the words of the names
 * are those of CloudWatch. Beyond a number of subscriptions, the others are counted together.
 */
public final class DeliveryMetrics {
  private final MeterRegistry registry;
  private final ResourceSamples samples;
  private final FunctionMetrics functions;
  private final AtomicInteger subscriptions = new AtomicInteger();
  private final AtomicInteger failing = new AtomicInteger();
  private final Map<Outcome.Cause, Counter> undeliverable = new EnumMap<>(Outcome.Cause.class);

  /** The same meter as that of messages which find no room in a queue. */
  private final Counter dropped;

  public DeliveryMetrics(MeterRegistry registry, ResourceSamples samples) {
    this.samples = samples;
    this.functions = new FunctionMetrics(samples);
    this.registry = registry;
    this.dropped = ResourceMeters.counter(registry, MeterName.DROPPED, Tags.empty());
    for (Outcome.Cause cause : Outcome.Cause.values()) {
      undeliverable.put(
          cause,
          ResourceMeters.counter(
              registry, MeterName.UNDELIVERABLE, Tags.of("reason", cause.text())));
    }
  }

  /** Counts the outcome if it is {@link Outcome.Undeliverable}. */
  public void undeliverable(Outcome outcome) {
    if (outcome instanceof Outcome.Undeliverable(Outcome.Cause cause, _, _)) {
      Objects.requireNonNull(undeliverable.get(cause)).increment();
    }
  }

  /** Shows the destination until the result is run, unless too many others are shown. */
  public Runnable destinationFailing(String destination, String cause) {
    return show(
        MeterName.DESTINATION_FAILING,
        Tags.of("destination", destination, "cause", cause),
        () -> true);
  }

  /** The same for a destination that limits the rate of calls. */
  public Runnable destinationThrottled(String destination, BooleanSupplier isThrottled) {
    return show(MeterName.DESTINATION_THROTTLED, Tags.of("destination", destination), isThrottled);
  }

  private Runnable show(MeterName name, Tags tags, BooleanSupplier holds) {
    if (failing.incrementAndGet() > DeliveryLimits.METERED_SUBSCRIPTIONS) {
      return failing::decrementAndGet;
    }
    Meter gauge = ResourceMeters.gauge(registry, name, tags, () -> holds.getAsBoolean() ? 1 : 0);
    return () -> {
      registry.remove(gauge);
      failing.decrementAndGet();
    };
  }

  /** Counts one delivery for CloudWatch. */
  public void sample(AwsMetric metric, TopicId topic) {
    samples.add(metric, topic.number(), 1);
    if (metric.equals(SnsMetrics.DELIVERED)) {
      // Without the zeros, an alarm on failures would never return to OK.
      samples.add(SnsMetrics.FAILED, topic.number(), 0);
    }
  }

  /** Counts one call of a subscribed function for CloudWatch. */
  public void invoked(String function, Outcome outcome) {
    functions.sent(function, outcome);
  }

  /** One was given up, and there is no dead-letter queue for it. */
  public void dropped() {
    dropped.increment();
  }

  /**
   * The meters of one subscription, for as long as its deliveries are made here.
   *
   * @param backlog how many deliveries wait, those under way included
   * @param oldestAgeMillis how long ago the oldest of them was published
   */
  public OfSubscription of(
      String protocol,
      TopicName topic,
      long subscription,
      LongSupplier backlog,
      LongSupplier oldestAgeMillis) {
    boolean single = subscriptions.incrementAndGet() <= DeliveryLimits.METERED_SUBSCRIPTIONS;
    Tags tags =
        single
            ? Tags.of(
                "protocol",
                protocol,
                "account",
                topic.account(),
                "topic",
                topic.name(),
                "subscription",
                Long.toString(subscription))
            : Tags.of(
                "protocol",
                protocol,
                "account",
                "",
                "topic",
                MeterName.OTHERS,
                "subscription",
                MeterName.OTHERS);
    OfSubscription meters = new OfSubscription(tags, single);
    if (single) {
      meters.show(MeterName.DELIVERY_BACKLOG, backlog);
      meters.show(
          MeterName.DELIVERY_OLDEST_AGE,
          () -> TimeUnit.MILLISECONDS.toSeconds(oldestAgeMillis.getAsLong()));
    }
    return meters;
  }

  /** One subscription's. */
  public final class OfSubscription {
    private final Tags tags;
    private final Counter delivered;
    private final Counter failed;
    private final Counter redriven;
    private final Counter notRedriven;
    private final Counter shed;
    private final List<Meter> own;

    private OfSubscription(Tags tags, boolean single) {
      this.tags = tags;
      delivered = counter(MeterName.DELIVERED);
      failed = counter(MeterName.FAILED);
      redriven = counter(MeterName.REDRIVEN);
      notRedriven = counter(MeterName.NOT_REDRIVEN);
      shed = counter(MeterName.SHED);
      own =
          single
              ? new ArrayList<>(List.of(delivered, failed, redriven, notRedriven, shed))
              : new ArrayList<>();
    }

    private void show(MeterName name, LongSupplier value) {
      own.add(ResourceMeters.gauge(registry, name, tags, value::getAsLong));
    }

    public void delivered() {
      delivered.increment();
    }

    public void failed() {
      failed.increment();
    }

    /** One was given up although there is a dead-letter queue for it, or should be. */
    public void redriven(boolean isThere) {
      (isThere ? redriven : notRedriven).increment();
    }

    /** The oldest was given up untried, for too many waited. */
    public void shed() {
      shed.increment();
    }

    /** Its deliveries are made here no more. */
    public void remove() {
      own.forEach(registry::remove);
      subscriptions.decrementAndGet();
    }

    private Counter counter(MeterName name) {
      return ResourceMeters.counter(registry, name, tags);
    }
  }
}
