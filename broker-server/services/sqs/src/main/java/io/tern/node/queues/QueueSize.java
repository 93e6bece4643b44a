package io.tern.node.queues;

import io.tern.disk.MessageReader;
import io.tern.disk.PeekedRow;
import io.tern.disk.PeekedRows;
import io.tern.disk.StoredContent;
import io.tern.disk.StoredMessage;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.proto.backlog.Backlog;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.limits.BacklogLimits;
import io.tern.state.limits.Limits;
import io.tern.state.limits.QueueSettings;
import io.tern.state.queue.MessageQueue;
import io.tern.state.queue.QueueView;
import io.tern.state.sizes.QueueBytes;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Stream;

/**
 * One queue's size, as its leader knows it. The index has the exact total of the messages that were
 * stored from level 30 on. Older ones are estimated from a sample, and one that leaves counts as an
 * average one.
 */
final class QueueSize {
  /** A row's key, times and framing. */
  private static final int ROW_BYTES = 48;

  private final QueueId queue;
  private QueueSettings settings;
  private long messages;
  private QueueBytes exact = QueueBytes.NONE;
  private long estimated;
  private double unsampled;
  private double diskBytes;
  private double messageBytes;
  private long memoryBytes;
  private int deadLetterRounds;
  private MaximumSize maximum = MaximumSize.NONE;
  private long maximumAsOfChange = -1;

  QueueSize(QueueView view) {
    this.queue = view.queue();
    this.settings = view.settings();
  }

  QueueId queue() {
    return queue;
  }

  synchronized QueueName name() {
    return settings.name();
  }

  synchronized boolean isEmpty() {
    return messages == 0 && deadLetterRounds == 0;
  }

  /** Every send asks, so the tags are read only after a definition has changed. */
  synchronized MaximumSize maximum(CatalogueMirror mirror) {
    long changes = mirror.queueChanges();
    if (changes != maximumAsOfChange) {
      maximumAsOfChange = changes;
      maximum =
          mirror
              .find(name())
              .filter(found -> found.queue().equals(queue.whole()))
              .map(MaximumSize::of)
              .orElse(MaximumSize.NONE);
    }
    return maximum;
  }

  synchronized void movedOut() {
    deadLetterRounds = BacklogLimits.REMEMBERED_ROUNDS;
  }

  synchronized void roundPassed() {
    deadLetterRounds = Math.max(0, deadLetterRounds - 1);
  }

  /** After an entry. */
  synchronized void update(QueueView view, QueueBytes exact) {
    settings = view.settings();
    messages = view.visible() + view.inFlight() + view.delayed();
    this.exact = messages == 0 ? QueueBytes.NONE : exact;
    long now = Math.max(0, messages - exact.messages());
    if (now >= estimated) {
      unsampled += (double) (now - estimated);
    } else {
      double left = (double) now / estimated;
      unsampled *= left;
      diskBytes *= left;
      messageBytes *= left;
    }
    estimated = now;
    memoryBytes = view instanceof MessageQueue held ? held.heldBytes() : 0;
  }

  synchronized long unsampled() {
    return Math.round(unsampled);
  }

  /** Reads both ends of the queue from the disk. */
  void sample(MessageReader rows) {
    List<StoredMessage> sample =
        Stream.of(false, true)
            .map(newestFirst ->
                new PeekedRows.Look(
                    queue, newestFirst, 0, BacklogLimits.SAMPLED_MESSAGES, Limits.MESSAGE_BYTES))
            .flatMap(look -> rows.peek(look).rows().stream())
            .map(PeekedRow::message)
            .toList();
    LongSummaryStatistics numbers =
        sample.stream().mapToLong(StoredMessage::number).summaryStatistics();
    double ownBytes = sample.stream().mapToInt(each -> each.content().bytes()).average().orElse(0);
    long fileBytes =
        sample.isEmpty() ? 0 : rows.space().messageBytes(queue, numbers.getMin(), numbers.getMax());
    if (fileBytes > BacklogLimits.SMALL_BACKLOG_BYTES) {
      // The files also show large messages that the sample has missed.
      ownBytes =
          Math.max(ownBytes, fileBytes / (numbers.getMax() - numbers.getMin() + 1.0) - ROW_BYTES);
    }
    sampled(
        ownBytes, sample.stream().mapToInt(each -> sharedBytes(each, rows)).average().orElse(0));
  }

  private static int sharedBytes(StoredMessage message, MessageReader rows) {
    return message.content() instanceof StoredContent.Reference(var notification)
        ? rows.body(notification.topic(), notification.body())
            .map(body -> body.content().size())
            .orElse(0)
        : 0;
  }

  private synchronized void sampled(double ownBytes, double sharedBytes) {
    diskBytes += unsampled * (ROW_BYTES + ownBytes);
    messageBytes += unsampled * (ownBytes + sharedBytes);
    unsampled = 0;
  }

  synchronized Backlog.Builder backlog() {
    QueueSettings.Redrive redrive = deadLetterRounds > 0 ? settings.redrive() : null;
    return Backlog.newBuilder()
        .setId(queue.whole().number())
        .setAccount(name().account())
        .setName("queue " + name().name())
        .setMessages(messages)
        .setMessageBytes(Math.round(messageBytes) + exact.ownBytes() + exact.sharedBytes())
        .setDiskBytes(Math.round(diskBytes) + ROW_BYTES * exact.messages() + exact.ownBytes())
        .setMemoryBytes(memoryBytes)
        .setDeadLetterQueue(redrive == null ? 0 : redrive.target().queue().whole().number());
  }
}
