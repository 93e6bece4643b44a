package io.tern.node.stats;

import io.tern.node.metrics.QueueFlow;
import io.tern.node.metrics.RecentCount;
import io.tern.proto.readings.PartReading;
import io.tern.proto.readings.Redelivered;
import io.tern.state.limits.Limits;
import io.tern.state.queue.QueueGauge;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the readings remember of one part of a queue: its last minute, and since when things are as
 * they are. Kept by {@link LeaderStats}; all moments are of the monotonic clock.
 */
final class Trend {
  private static final long MINUTE_MILLIS = 60_000;
  private static final int WINDOW = (int) (MINUTE_MILLIS / Limits.METERS_MILLIS);
  private static final int FLOWS = 3;
  private static final long NEVER = Long.MIN_VALUE;

  /** Sent, received and deleted of each reading, the newest first. */
  private final int[] flows = new int[FLOWS * WINDOW];

  private long readings;
  private long messages;
  private long stirredMillis;
  private final long begunMillis;
  private boolean wasAsked;
  private long askedMillis;
  private long keptUpMillis;
  private long keptUpAgeMillis;
  private boolean wasGrowing;

  /** The backlog when it last began to grow, and whether it has stayed above the one before. */
  private long lowMessages;

  private boolean isPilingUp;
  private long grownMillis = NEVER;
  private long firstSentMillis = NEVER;
  private long firstNumber = 1;

  /** The last two readings in which moves waited. One alone may have seen only a busy outbox. */
  private long heldMillis = NEVER;

  private long heldBeforeMillis = NEVER;

  private long ageMillis;
  private boolean needsLook;
  private boolean hasSeenLast;

  /** Most queues never lose a message, and have none of these. */
  private @Nullable RecentCount expired;

  private String deadLetterSource = "";
  private int deadLetterReceives;

  /** The number of a message that was received often and has not been looked at; 0 for none. */
  private long suspect;

  private @Nullable Redelivered redelivered;

  Trend(long nowMillis) {
    begunMillis = nowMillis;
    stirredMillis = nowMillis;
    askedMillis = nowMillis;
    keptUpMillis = nowMillis;
  }

  /** Whether there is anything to tell of such a part. */
  static boolean stirs(@Nullable QueueGauge gauge, QueueFlow flow) {
    return messages(gauge) + flow.sent() + flow.received() + flow.deleted() > 0;
  }

  private static long messages(@Nullable QueueGauge gauge) {
    return gauge == null ? 0 : gauge.visible() + gauge.inFlight() + gauge.delayed();
  }

  /** Takes a reading; without a gauge the part counts as empty. */
  void note(@Nullable QueueGauge gauge, QueueFlow flow, long nowMillis) {
    System.arraycopy(flows, 0, flows, FLOWS, flows.length - FLOWS);
    flows[0] = (int) flow.sent();
    flows[1] = (int) flow.received();
    flows[2] = (int) flow.deleted();
    readings++;
    if (flow.movesWait()) {
      heldBeforeMillis = heldMillis;
      heldMillis = nowMillis;
    }
    hasSeenLast &= gauge != null;
    countExpired(flow.expired(), TimeUnit.MILLISECONDS.toNanos(nowMillis));
    long before = messages;
    messages = messages(gauge);
    needsLook |= messages != before || flow.sent() + flow.received() + flow.deleted() > 0;
    suspect = flow.redelivered() == 0 ? suspect : flow.redelivered();
    if (messages == 0) {
      needsLook = false;
      suspect = 0;
      redelivered = null;
      firstSentMillis = NEVER;
      grownMillis = NEVER;
      ageMillis = 0;
    } else if (before > 0 && messages > before) {
      grownMillis = nowMillis;
    }
    if (stirs(gauge, flow)) {
      stirredMillis = nowMillis;
    }
    // Consumers that hold messages are at work, however long they take.
    if (gauge == null
        || gauge.visible() == 0
        || gauge.inFlight() + flow.received() + flow.emptyReceives() > 0) {
      wasAsked = true;
      askedMillis = nowMillis;
    }
    if (keepsUp(gauge != null && gauge.visible() > 0, before)) {
      keptUpMillis = nowMillis;
      keptUpAgeMillis = ageMillis;
    }
  }

  /** One burst may take long to work off. Consumers are behind if each burst leaves more. */
  private boolean keepsUp(boolean hasVisible, long before) {
    boolean isGrowing = hasVisible && lastMinute(0) > lastMinute(2);
    if (isGrowing && !wasGrowing) {
      isPilingUp = before > lowMessages && readings > 1;
      lowMessages = before;
    }
    wasGrowing = isGrowing;
    isPilingUp &= hasVisible && messages > lowMessages;
    return !isGrowing && !isPilingUp;
  }

  private void countExpired(long count, long nowNanos) {
    if (count > 0) {
      if (expired == null) {
        expired = new RecentCount(TimeUnit.HOURS.toNanos(1), nowNanos);
      }
      expired.add(Math.clamp(count, 0, Integer.MAX_VALUE), nowNanos);
    }
  }

  /** Whether its newest message was read from disk since this node became its leader. */
  boolean hasSeenLast() {
    return hasSeenLast;
  }

  /** Whether its first or its last message may be another than at the last look. */
  boolean needsLook() {
    return needsLook;
  }

  /** Whether it has had one reading only. */
  boolean isNew() {
    return readings == 1;
  }

  /** No message has a lower number. */
  long firstNumber() {
    return firstNumber;
  }

  void foundFirst(long number, long sentMillis) {
    needsLook = false;
    firstNumber = number;
    firstSentMillis = sentMillis;
    grownMillis = Math.max(grownMillis, sentMillis);
  }

  /**
   * Keeps to one message that is received again and again, until it is gone or another is received
   * far more often.
   *
   * @param lookUp finds a message by its number, if it is still there and was received often
   * @param search finds another when that one is gone; one that stays in flight is never a suspect
   */
  void findRedelivered(
      LongFunction<Optional<Redelivered>> lookUp, Supplier<Optional<Redelivered>> search) {
    boolean hadOne = redelivered != null;
    long known = redelivered == null ? firstNumber : redelivered.getNumber();
    Optional<Redelivered> before = lookUp.apply(known);
    int receives = before.map(Redelivered::getReceives).orElse(0);
    redelivered =
        (suspect == 0 || suspect == known ? before : lookUp.apply(suspect))
            .filter(other -> other.getReceives() > 2 * receives)
            .or(() -> before)
            .or(() -> hadOne ? search.get() : Optional.empty())
            .orElse(null);
    suspect = 0;
  }

  /** Its newest message came then; from that queue if it is a dead letter. */
  void foundLast(long cameMillis, String source, int receives) {
    hasSeenLast = true;
    grownMillis = cameMillis;
    deadLetterSource = source;
    deadLetterReceives = receives;
  }

  /** For how long it has had neither messages nor traffic. */
  long quietMillis(long nowMillis) {
    return nowMillis - stirredMillis;
  }

  /**
   * Adds what it knows to a reading; without a gauge that is this node's share of the last minute.
   * While a look is owed the age stands still.
   */
  void tell(PartReading.Builder reading, @Nullable QueueGauge gauge, long nowMillis) {
    reading.setSent(lastMinute(0)).setReceived(lastMinute(1)).setDeleted(lastMinute(2));
    if (gauge == null) {
      return;
    }
    if (!needsLook && firstSentMillis != NEVER) {
      ageMillis = nowMillis - firstSentMillis;
    }
    reading
        .setVisible(gauge.visible())
        .setInFlight(gauge.inFlight())
        .setDelayed(gauge.delayed())
        .setCrowded(QueueHealthRule.isCrowded(gauge.inFlight()))
        .setMovesWait(messages > 0 && heldBeforeMillis > nowMillis - MINUTE_MILLIS)
        .setOldestSeconds(seconds(ageMillis))
        .setUnaskedSeconds(seconds(unaskedMillis(nowMillis)))
        .setBehindSeconds(ageMillis > keptUpAgeMillis ? seconds(nowMillis - keptUpMillis) : 0);
    if (expired != null) {
      reading.setExpired(expired.sum(TimeUnit.MILLISECONDS.toNanos(nowMillis)));
    }
    if (grownMillis != NEVER) {
      reading
          .setGrownSeconds(seconds(nowMillis - grownMillis))
          .setDeadLetterSource(deadLetterSource)
          .setDeadLetterReceives(deadLetterReceives);
    }
    if (redelivered != null) {
      reading.setRedelivered(redelivered);
    }
    PartStats.setMove(reading, gauge.tasks());
  }

  /**
   * After a start nothing is known of earlier receives. Consumers get a minute to connect; if none
   * does, the messages have been waiting for as long as the oldest has been there.
   */
  private long unaskedMillis(long nowMillis) {
    boolean hasNoConsumer = !wasAsked && nowMillis - begunMillis >= MINUTE_MILLIS;
    return Math.max(nowMillis - askedMillis, hasNoConsumer ? ageMillis : 0);
  }

  private int lastMinute(int flow) {
    int sum = 0;
    for (int at = flow; at < flows.length; at += FLOWS) {
      sum += flows[at];
    }
    return sum;
  }

  private static int seconds(long millis) {
    return Math.clamp(millis / 1_000, 0, Integer.MAX_VALUE);
  }
}
