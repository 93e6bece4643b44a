package io.tern.state.queue;

import io.tern.state.Arrival;
import io.tern.state.Change.MessageArrived;
import io.tern.state.Change.MessageHidden;
import io.tern.state.HeldBytes;
import io.tern.state.QueueName;
import io.tern.state.index.PageFormat;
import io.tern.state.index.RowReader;
import io.tern.state.index.RowWriter;
import io.tern.state.queue.QueueImage.TouchedMessage;
import org.jspecify.annotations.Nullable;

/**
 * What the index knows of a message that is more than ready: delayed, in flight, visible again
 * after a receive, or moved from another queue.
 *
 * @param group empty for none
 * @param arrival its past in other queues, or null
 * @param arrivedSentMillis when a message with such a past was first sent, on the retention clock;
 *     otherwise 0
 * @param visibleAtMillis queue time when it becomes or became visible
 * @param receiveCount in all queues; 0 for a delayed message
 * @param receivedAtMillis queue time of the newest receive
 * @param firstReceivedMillis wall clock of the first receive
 */
public record Touched(
    long number,
    String group,
    @Nullable Arrival arrival,
    long arrivedSentMillis,
    long visibleAtMillis,
    int receiveCount,
    long receivedAtMillis,
    long firstReceivedMillis,
    boolean isHidden) {
  static final PageFormat<Touched> FORMAT =
      new PageFormat<>(1, null, Touched::write, Touched::read, Touched::heapBytes);

  static Touched delayed(long number, String group, long untilMillis) {
    return new Touched(number, group, null, 0, untilMillis, 0, 0, 0, true);
  }

  static Touched arrived(MessageArrived message, Arrival past) {
    return new Touched(
        message.number(),
        message.group(),
        past,
        message.retentionMillis(),
        0,
        past.receiveCount(),
        0,
        past.firstReceivedMillis(),
        false);
  }

  /** After a receive or a change of visibility. */
  static Touched received(@Nullable Touched before, MessageHidden receipt, long nowMillis) {
    return new Touched(
        receipt.number(),
        before == null ? receipt.group() : before.group,
        before == null ? null : before.arrival,
        before == null ? 0 : before.arrivedSentMillis,
        receipt.visibleAtMillis(),
        receipt.receiveCount(),
        receipt.receivedAtMillis(),
        receipt.firstReceivedMillis(),
        receipt.visibleAtMillis() > nowMillis);
  }

  static Touched of(TouchedMessage image, TouchedMessages others, long nowMillis) {
    return new Touched(
        image.number(),
        image.group(),
        image.arrival() == null ? null : others.shared(image.arrival()),
        image.arrivedSentMillis(),
        image.visibleAtMillis(),
        image.receiveCount(),
        image.receivedAtMillis(),
        image.firstReceivedMillis(),
        image.visibleAtMillis() > nowMillis);
  }

  TouchedMessage image() {
    return new TouchedMessage(
        number,
        visibleAtMillis,
        receiveCount,
        receivedAtMillis,
        firstReceivedMillis,
        group,
        arrival,
        arrivedSentMillis);
  }

  Touched shown() {
    return new Touched(
        number,
        group,
        arrival,
        arrivedSentMillis,
        visibleAtMillis,
        receiveCount,
        receivedAtMillis,
        firstReceivedMillis,
        false);
  }

  /** Whether it is hidden because a receiver has it, and not because of a delay. */
  public boolean isInFlight() {
    return isHidden && receivesHere() > 0;
  }

  /**
   * Whether it came from another queue and has outlived the retention period since its first send;
   * what was sent here goes by the marks of sent times.
   */
  public boolean isExpiredArrival(long retentionClockMillis, long periodMillis) {
    return arrival != null && arrivedSentMillis < retentionClockMillis - periodMillis;
  }

  /** How often it was received in this queue; a dead-letter policy counts these. */
  public int receivesHere() {
    return arrival == null ? receiveCount : receiveCount - arrival.receiveCount();
  }

  private long heapBytes() {
    return HeldBytes.TOUCHED
        + (group.isEmpty() ? 0 : HeldBytes.of(group))
        + (arrival == null ? 0 : HeldBytes.ARRIVAL);
  }

  private void write(RowWriter out) {
    out.text(group);
    out.flag(arrival != null);
    if (arrival != null) {
      QueueName source = arrival.deadLetterSource();
      out.flag(source != null);
      if (source != null) {
        out.text(source.account());
        out.text(source.name());
      }
      out.number(arrival.receiveCount());
      out.number(arrival.firstReceivedMillis());
    }
    out.number(arrivedSentMillis);
    out.number(visibleAtMillis);
    out.number(receiveCount);
    out.number(receivedAtMillis);
    out.number(firstReceivedMillis);
    out.flag(isHidden);
  }

  private static Touched read(long number, RowReader in) {
    String group = in.text();
    Arrival arrival =
        in.flag()
            ? new Arrival(
                in.flag() ? new QueueName(in.text(), in.text()) : null, in.count(), in.number())
            : null;
    return new Touched(
        number,
        group,
        arrival,
        in.number(),
        in.number(),
        in.count(),
        in.number(),
        in.number(),
        in.flag());
  }
}
