package io.tern.node.timers;

import io.tern.node.metrics.AwsMetric;
import io.tern.node.metrics.ResourceSamples;
import io.tern.node.targets.TargetFailure;
import io.tern.node.targets.Targets;
import io.tern.proto.timers.Delivery;
import io.tern.proto.timers.Usage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Counts for CloudWatch what happens to the deliveries of rules and schedule groups. Any thread
 * adds, also an apply thread, so owners are looked up later.
 */
public final class TargetCounts {
  /** What is counted. A service declares each of its metrics as the sum of some of these. */
  public enum Count {
    /** A rule has matched an event, or its schedule has fired. */
    TRIGGERED,
    /** An event was refused, or a delivery put off, because there was no room for it. */
    REFUSED,
    /** An event that came from another bus was not forwarded. */
    LOOP_STOPPED,
    DELIVERED,
    RETRIED,
    ATTEMPT_FAILED,
    ATTEMPT_THROTTLED,
    /** The first attempt was denied. AWS would give up, while Tern waits for the permission. */
    DENIED,
    DEAD_LETTER,
    DEAD_LETTER_FAILED,
    DISCARDED
  }

  /** One metric, and what adds to it. */
  public record Sum(AwsMetric metric, Set<Count> parts) {
    public Sum(AwsMetric metric, Count... parts) {
      this(metric, Set.of(parts));
    }
  }

  private record Key(long owner, Count count) {}

  private final ResourceSamples samples;
  private final Supplier<Map<Long, TimerOwner>> owners;
  private final Map<Key, Long> unsampled = new ConcurrentHashMap<>();
  private final Map<Class<?>, List<Sum>> sums = new ConcurrentHashMap<>();

  TargetCounts(ResourceSamples samples, Supplier<Map<Long, TimerOwner>> owners) {
    this.samples = samples;
    this.owners = owners;
    samples.addSampler(this::sample);
  }

  /** Sets the metrics of one type of owner, before the node starts. */
  public void report(Class<? extends TimerOwner> type, List<Sum> metrics) {
    sums.put(type, metrics);
  }

  public void add(long owner, Count count, long times) {
    if (times > 0) {
      unsampled.merge(new Key(owner, count), times, Long::sum);
    }
  }

  void add(Usage added) {
    add(added.getOwner(), Count.DELIVERED, added.getDelivered());
    add(added.getOwner(), Count.DEAD_LETTER, added.getDeadLetters());
    add(added.getOwner(), Count.DISCARDED, added.getDiscarded());
  }

  /** Successes are counted with their commit. */
  void attempted(Delivery delivery, Targets.Result result) {
    long owner = delivery.getOwner();
    if (delivery.getGivenUp()) {
      add(
          owner,
          Count.DEAD_LETTER_FAILED,
          result instanceof Targets.Failed && delivery.getRoute().hasDeadLetters() ? 1 : 0);
      return;
    }
    if (result instanceof Targets.Waiting) {
      add(owner, Count.ATTEMPT_THROTTLED, 1);
      add(owner, Count.REFUSED, 1);
      return;
    }
    add(owner, Count.RETRIED, Math.min(1, delivery.getRetries()));
    if (result instanceof Targets.Failed failed) {
      TargetFailure failure = failed.failure();
      boolean waits = failure.next(delivery).filter(next -> !next.getGivenUp()).isPresent();
      add(owner, Count.ATTEMPT_FAILED, 1);
      add(owner, Count.ATTEMPT_THROTTLED, failed.isThrottled() ? 1 : 0);
      add(
          owner,
          Count.DENIED,
          waits && !failure.isTemporary() && delivery.getRetries() == 0 ? 1 : 0);
    }
  }

  synchronized void sample() {
    for (Key key : List.copyOf(unsampled.keySet())) {
      long times = Objects.requireNonNull(unsampled.remove(key));
      TimerOwner owner = owners.get().get(key.owner());
      if (owner == null) {
        continue;
      }
      List<Long> ids = new ArrayList<>(owner.seriesIds());
      ids.add(AwsMetric.totalOf(owner.connector().region(), owner.connector().account()));
      for (Sum sum : sums.getOrDefault(owner.getClass(), List.of())) {
        if (sum.parts().contains(key.count())) {
          ids.forEach(id -> samples.add(sum.metric(), id, 1, times));
        }
      }
    }
  }
}
