package io.tern.state.sizes;

import io.tern.state.Bytes;
import io.tern.state.Change;
import io.tern.state.QueueId;
import io.tern.state.TopicChange;
import io.tern.state.index.IndexCache;
import io.tern.state.index.PageFormat;
import io.tern.state.index.PagedMap;
import io.tern.state.index.RowReader;
import io.tern.state.index.RowSpace;
import io.tern.state.index.RowWriter;
import io.tern.state.limits.IndexLimits;
import io.tern.state.limits.Limits;
import io.tern.state.topic.Notification;
import io.tern.state.topic.TopicView;
import io.tern.state.topic.TopicsView;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The size of each message of a partition, the body that it refers to, and the total of each queue.
 * All of it is in rows. The partition's state changes it, and rules read it.
 *
 * <p>Messages are filed under a key that their queue gets with its first message. An expiry, a
 * purge or the queue's deletion only notes a removal, whose messages then leave in steps. After the
 * last two, new messages get a new key.
 */
public final class MessageSizes {
  /** No queue or topic has this number. */
  private static final long PARTITION = 0;

  private static final long NO_TOPIC = 0;

  /** Added to the key of a purge or a deletion, for which no queue's total waits. */
  private static final long AFTER_EXPIRIES = 1L << 62;

  private static final int TURN_MESSAGES = IndexLimits.STEP_MESSAGES / IndexLimits.STEP_QUEUES;

  /**
   * Neighbouring messages that refer to neighbouring bodies, or that have the same size of their
   * own. So a subscriber's backlog is mostly one entry.
   *
   * @param length the number of messages up to the last, which is in the key
   * @param value the size of each, or with a topic the number of a message's body minus its own
   */
  private record Run(long length, long topic, long value) {
    Run withLength(long other) {
      return new Run(other, topic, value);
    }
  }

  private record Total(long key, QueueBytes bytes) {}

  private record Removal(long queue, long upTo) {}

  private static final PageFormat<Run> RUN =
      new PageFormat<>(
          2,
          null,
          MessageSizes::encode,
          (_, in) -> new Run(in.number(), in.number(), in.number()),
          _ -> 32);
  private static final PageFormat<Total> TOTAL =
      new PageFormat<>(1, null, MessageSizes::encode, MessageSizes::decodeTotal, _ -> 56);
  private static final PageFormat<Removal> REMOVAL =
      new PageFormat<>(
          1, null, MessageSizes::encode, (_, in) -> new Removal(in.number(), in.number()), _ -> 24);

  private final RowSpace space;
  private final TopicsView topics;
  private final BodyReferences bodies;

  /** By key and the number of the last message. */
  private final PagedMap<Run> runs;

  /** By queue. */
  private final PagedMap<Total> totals;

  /** By key. */
  private final PagedMap<Removal> removals;

  private long lastKey;

  public MessageSizes(IndexCache cache, Bytes image, TopicsView topics) {
    this.space = new RowSpace(cache, PARTITION, 'z');
    this.topics = topics;
    this.bodies = new BodyReferences(space);
    this.runs = new PagedMap<>(space, RUN);
    this.totals = new PagedMap<>(space, TOTAL);
    this.removals = new PagedMap<>(space, REMOVAL);
    RowReader.fill(image, this::read);
  }

  public BodyReferences bodies() {
    return bodies;
  }

  /** Expired messages count until {@link #removeStep} has come to them. */
  public QueueBytes total(QueueId queue) {
    Total total = totals.get(queue.number());
    return total == null ? QueueBytes.NONE : total.bytes();
  }

  /** The message's size, or the largest possible one if it is from before level 30. */
  public long bytesAtMost(QueueId queue, long number) {
    Total total = totals.get(queue.number());
    PagedMap.Entry<Run> entry = total == null ? null : runs.firstOf(total.key(), number);
    if (entry == null || firstOf(entry) > number) {
      return Limits.MESSAGE_BYTES;
    }
    Run run = entry.value();
    return run.topic() == NO_TOPIC ? run.value() : bodies.bytes(run.topic(), number + run.value());
  }

  public boolean hasRemovals() {
    return !removals.isEmpty();
  }

  /** Follows a change that the queues and topics have already taken. */
  public void evolve(Change.PartitionChange change) {
    switch (change) {
      case Change.MessageStored c ->
          add(c.queue(), c.number(), new Run(1, NO_TOPIC, c.content().size()), c.content().size());
      case Change.MessageArrived c ->
          add(c.queue(), c.number(), new Run(1, NO_TOPIC, c.content().size()), c.content().size());
      case Change.MessageRemoved c -> remove(c.queue(), c.number());
      case Change.MessageParked c -> remove(c.queue(), c.number());
      case Change.MessagesExpired c -> removeLater(c.queue(), c.upTo());
      case Change.QueuePurged c -> removeAllLater(c.queue());
      case Change.QueueRemoved c -> removeAllLater(c.queue());
      case TopicChange c -> evolveTopic(c);
      case Change.QueueInstalled _, Change.MessageHidden _, Change.MoveTaskChanged _ -> {}
      case Change.DeduplicationRemembered _, Change.DeduplicationForgotten _ -> {}
      case Change.AttemptRemembered _, Change.ServiceChange _ -> {}
    }
  }

  private void evolveTopic(TopicChange change) {
    switch (change) {
      case TopicChange.BodyStored c -> bodies.stored(c.topic(), c.number());
      case TopicChange.NotificationStored c -> {
        Notification to = c.notification();
        if (bodies.isCounted(to.topic(), to.body())) {
          int bytes = bodies.addReference(to.topic().number(), to.body(), c.bodyBytes());
          add(
              c.queue(),
              c.number(),
              new Run(1, to.topic().number(), to.body() - c.number()),
              bytes);
        }
      }
      case TopicChange.BodiesForgotten c -> {
        bodies.removeUnreferenced(c.topic().number(), 0, c.upTo());
        TopicView topic = topics.topic(c.topic());
        if (topic == null || topic.firstBody() == topic.nextBody()) {
          bodies.forgetTopic(c.topic());
        }
      }
      case TopicChange.BodiesFreed c ->
          bodies.removeUnreferenced(c.topic().number(), c.first(), c.last());
      case TopicChange.TopicInstalled _, TopicChange.TopicRemoved _ -> {}
      case TopicChange.PublishRemembered _, TopicChange.PublishesForgotten _ -> {}
      case TopicChange.ReplayChanged _, TopicChange.ReplayRemoved _ -> {}
      case TopicChange.BodiesChecked _ -> {}
    }
  }

  /**
   * Takes out a bounded number of the messages that were removed at once. The first removals take
   * turns.
   *
   * @param changed hears of each queue whose total has changed
   */
  public void removeStep(Consumer<QueueId> changed) {
    long from = 0;
    for (int done = 1; done <= IndexLimits.STEP_MESSAGES && hasRemovals(); done++) {
      PagedMap.Entry<Removal> turn =
          Objects.requireNonNullElseGet(removals.ceiling(from), removals::first);
      from = turn.key() + (done % TURN_MESSAGES == 0 ? 1 : 0);
      long key = turn.key() % AFTER_EXPIRIES;
      Removal removal = turn.value();
      PagedMap.Entry<Run> next = runs.firstOf(key, 0);
      if (next == null || firstOf(next) > removal.upTo()) {
        removals.remove(turn.key());
      } else {
        long bytes = take(next, firstOf(next));
        Total total = totals.get(removal.queue());
        if (total != null && total.key() == key) {
          count(removal.queue(), total, next.value(), bytes, -1);
          changed.accept(new QueueId(removal.queue()));
        }
      }
      space.cache().trim();
    }
  }

  private void add(QueueId queue, long number, Run message, long bytes) {
    Total known = totals.get(queue.number());
    Total total = known == null ? new Total(++lastKey, QueueBytes.NONE) : known;
    Run before = runs.get(total.key(), number - 1);
    if (before != null && before.topic() == message.topic() && before.value() == message.value()) {
      runs.put(total.key(), number, before.withLength(before.length() + 1));
      runs.remove(total.key(), number - 1);
    } else {
      runs.put(total.key(), number, message);
    }
    count(queue.number(), total, message, bytes, 1);
  }

  private void remove(QueueId queue, long number) {
    Total total = totals.get(queue.number());
    PagedMap.Entry<Run> run = total == null ? null : runs.firstOf(total.key(), number);
    if (total != null && run != null && firstOf(run) <= number) {
      count(queue.number(), total, run.value(), take(run, number), -1);
    }
  }

  private void removeLater(QueueId queue, long upTo) {
    Total total = totals.get(queue.number());
    if (total != null) {
      Removal earlier = removals.get(total.key());
      removals.put(
          total.key(),
          new Removal(queue.number(), earlier == null ? upTo : Math.max(upTo, earlier.upTo())));
    }
  }

  private void removeAllLater(QueueId queue) {
    Total total = totals.get(queue.number());
    if (total != null) {
      removals.remove(total.key());
      removals.put(total.key() + AFTER_EXPIRIES, new Removal(queue.number(), Long.MAX_VALUE));
      totals.remove(queue.number());
    }
  }

  private static long firstOf(PagedMap.Entry<Run> run) {
    return run.subkey() - run.value().length() + 1;
  }

  /** Takes a message out of its run, and returns its size. */
  private long take(PagedMap.Entry<Run> entry, long number) {
    Run run = entry.value();
    if (number > firstOf(entry)) {
      runs.put(entry.key(), number - 1, run.withLength(number - firstOf(entry)));
    }
    if (number < entry.subkey()) {
      runs.put(entry.key(), entry.subkey(), run.withLength(entry.subkey() - number));
    } else {
      runs.remove(entry.key(), number);
    }
    return run.topic() == NO_TOPIC
        ? run.value()
        : bodies.removeReference(run.topic(), number + run.value());
  }

  private void count(long queue, Total total, Run run, long bytes, long sign) {
    QueueBytes before = total.bytes();
    long own = run.topic() == NO_TOPIC ? bytes : 0;
    QueueBytes after =
        new QueueBytes(
            before.messages() + sign,
            before.ownBytes() + sign * own,
            before.sharedBytes() + sign * (bytes - own));
    if (after.messages() == 0) {
      totals.remove(queue);
    } else {
      totals.put(queue, new Total(total.key(), after));
    }
  }

  /** Where its maps begin, or all their entries if the image is to be complete. */
  public Bytes image(boolean isComplete) {
    return RowWriter.encode(out -> {
      out.flag(isComplete);
      out.number(lastKey);
      if (isComplete) {
        maps().forEach(map -> map.writeEntries(out));
      } else {
        space.write(out);
        maps().forEach(map -> map.write(out));
      }
    });
  }

  private void read(RowReader in) {
    boolean isComplete = in.flag();
    lastKey = in.number();
    if (isComplete) {
      maps().forEach(map -> map.readEntries(in));
    } else {
      space.read(in);
      maps().forEach(map -> map.read(in));
    }
  }

  private List<PagedMap<?>> maps() {
    return Stream.<PagedMap<?>>concat(Stream.of(runs, totals, removals), bodies.maps().stream())
        .toList();
  }

  private static void encode(Run run, RowWriter out) {
    out.number(run.length());
    out.number(run.topic());
    out.number(run.value());
  }

  private static void encode(Total total, RowWriter out) {
    out.number(total.key());
    out.number(total.bytes().messages());
    out.number(total.bytes().ownBytes());
    out.number(total.bytes().sharedBytes());
  }

  private static void encode(Removal removal, RowWriter out) {
    out.number(removal.queue());
    out.number(removal.upTo());
  }

  private static Total decodeTotal(long queue, RowReader in) {
    return new Total(in.number(), new QueueBytes(in.number(), in.number(), in.number()));
  }
}
