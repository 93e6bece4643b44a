package io.tern.node.topics;

import io.tern.node.config.WallClock;
import io.tern.node.metrics.RecentCount;
import io.tern.proto.console.RecipientFailure;
import io.tern.proto.console.TopicSeries;
import io.tern.proto.peer.TopicReading;
import io.tern.state.TopicId;
import io.tern.state.limits.StatsLimits;
import io.tern.state.limits.TopologyLimits;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * What became of the messages of each topic lately, while this node led its home. Matching and
 * deliveries count, on any thread; a publish costs one look into a map and one short lock.
 */
public final class TopicTraffic {
  private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long HOUR_NANOS = TimeUnit.HOURS.toNanos(1);

  private record Counts(
      RecentCount published,
      RecentCount filteredOut,
      RecentCount failed,
      RecentCount lost,
      RecentCount reachedRecipients,
      RecentCount lostRecipients) {
    Counts(long nowNanos) {
      this(
          new RecentCount(MINUTE_NANOS, nowNanos),
          new RecentCount(MINUTE_NANOS, nowNanos),
          new RecentCount(MINUTE_NANOS, nowNanos),
          new RecentCount(HOUR_NANOS, nowNanos),
          new RecentCount(HOUR_NANOS, nowNanos),
          new RecentCount(HOUR_NANOS, nowNanos));
    }

    TopicReading read(long nowNanos) {
      return TopicReading.newBuilder()
          .setPublished(published.sum(nowNanos))
          .setFilteredOut(filteredOut.sum(nowNanos))
          .setFailed(failed.sum(nowNanos))
          .setLost(lost.sum(nowNanos))
          .setReachedRecipients(reachedRecipients.sum(nowNanos))
          .setLostRecipients(lostRecipients.sum(nowNanos))
          .build();
    }
  }

  private final Map<TopicId, Counts> topics = new HashMap<>();

  /**
   * Of the first topics with traffic. One that somebody views replaces the least recently viewed.
   */
  private final LinkedHashMap<TopicId, TopicHistory> histories = new LinkedHashMap<>();

  private final RecipientFailures failures = new RecipientFailures();
  private final WallClock clock;
  private long sweptNanos;

  public TopicTraffic(WallClock clock) {
    this.clock = clock;
    this.sweptNanos = clock.monotonicNanos();
  }

  /** A message was stored; so many subscriptions did not want it, and so many lost it. */
  void published(TopicId topic, int filteredOut, int lost) {
    count(topic, 1, filteredOut, 0, lost);
  }

  /** A broadcast has skipped a member because of its filter. */
  void filteredOut(TopicId topic) {
    count(topic, 0, 1, 0, 0);
  }

  /** An attempt to deliver has failed. */
  public void failed(TopicId topic) {
    count(topic, 0, 0, 1, 0);
  }

  /** A delivery was given up, and no dead-letter queue takes it. */
  public void lost(TopicId topic) {
    count(topic, 0, 0, 0, 1);
  }

  /** A text, a push or an email has arrived. */
  public synchronized void reachedRecipient(TopicId topic, String endpoint) {
    long now = clock.monotonicNanos();
    counts(topic, now).ifPresent(counts -> counts.reachedRecipients().add(1, now));
    failures.reached(topic, endpoint);
  }

  /** What has just been counted as {@link #lost} was a text, a push or an email. */
  public synchronized void lostRecipient(TopicId topic) {
    long now = clock.monotonicNanos();
    counts(topic, now).ifPresent(counts -> counts.lostRecipients().add(1, now));
  }

  public synchronized void recipientFailed(TopicId topic, RecipientFailure failure) {
    failures.failed(topic, failure);
  }

  /** See {@link RecipientFailures#of}. */
  public synchronized List<RecipientFailure> failures(TopicId topic, String endpoint) {
    return failures.of(topic, endpoint);
  }

  /** Empty where there was no room to count it. */
  public synchronized Optional<TopicReading> read(TopicId topic) {
    long now = clock.monotonicNanos();
    Counts counts = topics.get(topic);
    if (counts != null) {
      return Optional.of(counts.read(now));
    }
    return hasRoom(now) ? Optional.of(TopicReading.getDefaultInstance()) : Optional.empty();
  }

  /** The topic's last hour. It is recorded from now on, if it was not before. */
  public synchronized TopicSeries series(TopicId topic) {
    long now = clock.monotonicNanos();
    TopicHistory known = histories.get(topic);
    TopicHistory history = known == null ? new TopicHistory(now) : known;
    histories.putLast(topic, history);
    if (histories.size() > StatsLimits.HISTORIES) {
      histories.pollFirstEntry();
    }
    return history.series(now, clock.wallMillis());
  }

  private synchronized void count(
      TopicId topic, int published, int filteredOut, int failed, int lost) {
    long now = clock.monotonicNanos();
    TopicHistory history = histories.get(topic);
    if (history == null && histories.size() < StatsLimits.HISTORIES) {
      history = new TopicHistory(now);
      histories.putFirst(topic, history);
    }
    if (history != null) {
      history.add(published, filteredOut, failed, now);
    }
    counts(topic, now)
        .ifPresent(counts -> {
          counts.published().add(published, now);
          counts.filteredOut().add(filteredOut, now);
          counts.failed().add(failed, now);
          counts.lost().add(lost, now);
        });
  }

  private Optional<Counts> counts(TopicId topic, long now) {
    if (!topics.containsKey(topic) && hasRoom(now)) {
      topics.put(topic, new Counts(now));
    }
    return Optional.ofNullable(topics.get(topic));
  }

  /** Quiet topics are forgotten only when their room is needed, and once a minute at most. */
  private boolean hasRoom(long now) {
    if (topics.size() >= TopologyLimits.COUNTED_TOPICS && now - sweptNanos >= MINUTE_NANOS) {
      sweptNanos = now;
      topics.values().removeIf(each -> each.read(now).equals(TopicReading.getDefaultInstance()));
    }
    return topics.size() < TopologyLimits.COUNTED_TOPICS;
  }
}
