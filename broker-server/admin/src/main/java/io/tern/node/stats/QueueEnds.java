package io.tern.node.stats;

import io.tern.disk.PeekedRow;
import io.tern.disk.PeekedRows;
import io.tern.disk.StoreClosed;
import io.tern.node.config.WallClock;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.raft.RaftFailure;
import io.tern.proto.readings.Redelivered;
import io.tern.state.PartitionId;
import io.tern.state.QueueName;
import io.tern.state.catalogue.QueuePart;
import io.tern.state.limits.Limits;
import io.tern.state.limits.StatsLimits;
import io.tern.state.queue.QueueGauge;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Looks at the first message of a queue, at one that is received again and again, and at the last
 * of a dead-letter queue. Reads the disk.
 */
public final class QueueEnds {
  private final Function<PartitionId, Optional<LeaderTerm>> terms;
  private final Predicate<QueueName> isDeadLetterQueue;
  private final WallClock clock;

  public QueueEnds(
      Function<PartitionId, Optional<LeaderTerm>> terms,
      Predicate<QueueName> isDeadLetterQueue,
      WallClock clock) {
    this.terms = terms;
    this.isDeadLetterQueue = isDeadLetterQueue;
    this.clock = clock;
  }

  /** Tells the trend what there is; nothing when the part is empty or not led here by now. */
  void look(QueueName name, QueuePart part, Trend trend, long nowMillis) {
    LeaderTerm term = terms.apply(part.partition()).orElse(null);
    if (term == null) {
      return;
    }
    try {
      List<PeekedRow> head = one(term, part, false, trend.firstNumber() - 1);
      for (PeekedRow first : head) {
        long ageMillis = clock.wallMillis() - first.message().sentMillis();
        trend.foundFirst(first.message().number(), nowMillis - ageMillis);
      }
      trend.findRedelivered(
          number ->
              redelivered(number == trend.firstNumber() ? head : one(term, part, false, number - 1))
                  .filter(found -> found.getNumber() == number),
          () ->
              redelivered(peek(term, part, false, trend.firstNumber() - 1, StatsLimits.PAGE_ROWS)));
      // Any queue may hold the dead letters of a subscription. Once it is known when its newest
      // message arrived, its growth shows when the next one does.
      if (!trend.hasSeenLast() || isDeadLetterQueue.test(name)) {
        for (PeekedRow last : one(term, part, true, 0)) {
          QueueName source = last.message().deadLetterSource();
          long hereMillis = term.batcher().queueMillis() - last.visibleAtMillis();
          trend.foundLast(
              nowMillis - hereMillis, source == null ? "" : source.name(), last.earlierReceives());
        }
      }
    } catch (StoreClosed | RaftFailure replaced) {
      // The next reading finds the store that takes its place.
      return;
    }
  }

  /** How much of the retention period the message that expires next has used, if it is led here. */
  Optional<Duration> retained(QueuePart part, QueueGauge gauge) {
    return terms
        .apply(part.partition())
        .map(term -> Duration.ofMillis(gauge.retainedMillis(term.batcher().queueMillis())));
  }

  /** The first of the rows that was received often. */
  private static Optional<Redelivered> redelivered(List<PeekedRow> rows) {
    return rows.stream()
        .filter(row -> row.receivesHere() >= StatsLimits.POISON_RECEIVES)
        .findFirst()
        .map(row ->
            Redelivered.newBuilder()
                .setNumber(row.message().number())
                .setReceives(row.receivesHere())
                .setGroup(row.message().group())
                .build());
  }

  private static List<PeekedRow> one(LeaderTerm term, QueuePart part, boolean last, long beyond) {
    return peek(term, part, last, beyond, 1);
  }

  private static List<PeekedRow> peek(
      LeaderTerm term, QueuePart part, boolean last, long beyond, int most) {
    return term.rows()
        .peek(new PeekedRows.Look(part.queue(), last, beyond, most, Limits.MESSAGE_BYTES))
        .rows();
  }
}
