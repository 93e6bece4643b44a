package io.tern.state.queue;

import io.tern.state.Change.MessageArrived;
import io.tern.state.Change.MessageHidden;
import io.tern.state.HeldBytes;
import io.tern.state.QueueId;
import io.tern.state.index.IndexCache;
import io.tern.state.index.IndexHead;
import io.tern.state.index.RowReader;
import io.tern.state.index.RowSpace;
import io.tern.state.index.RowWriter;
import io.tern.state.limits.Limits;
import io.tern.state.limits.QueueSettings;
import io.tern.state.queue.QueueImage.SentMark;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The index of one queue: what both kinds share. Rules read it as {@link QueueView}; the
 * partition's state alone changes it. Every message is in exactly one place: ready, or hidden.
 */
public abstract sealed class MessageQueue implements QueueView permits StandardQueue, FifoQueue {
  final RowSpace space;
  final TouchedMessages touched;
  final SentTimes sentTimes;
  private final QueueId queue;
  private final List<MoveTask> tasks = new ArrayList<>();
  private long version;
  private QueueSettings settings;
  private long nextNumber = 1;
  private long purgedAtMillis = QueueImage.NEVER;

  MessageQueue(IndexCache cache, QueueId queue, long version, QueueSettings settings) {
    this.space = new RowSpace(cache, queue.number(), 'm');
    this.touched = new TouchedMessages(space);
    this.sentTimes = new SentTimes(cache, queue.number());
    this.queue = queue;
    this.version = version;
    this.settings = settings;
  }

  /** A new queue of the kind that the settings say. */
  public static MessageQueue empty(
      IndexCache cache, QueueId queue, long version, QueueSettings settings) {
    return settings.fifo()
        ? new FifoQueue(cache, queue, version, settings)
        : new StandardQueue(cache, queue, version, settings);
  }

  /** The index a snapshot kept at that queue time. */
  public static MessageQueue of(IndexCache cache, QueueImage image, long nowMillis) {
    MessageQueue queue = empty(cache, image.queue(), image.version(), image.settings());
    queue.nextNumber = image.nextNumber();
    queue.purgedAtMillis = image.purgedAtMillis();
    queue.tasks.addAll(image.tasks());
    for (SentMark mark : image.sentMarks()) {
      queue.sentTimes.append(mark);
    }
    RowReader.fill(image.head().roots(), in -> queue.read(in, image.head().hasTimes()));
    queue.load(image, nowMillis);
    return queue;
  }

  /** Converts the lists of the image into rows, in memory that does not grow with their length. */
  abstract void load(QueueImage image, long nowMillis);

  /** The whole index as it is now. */
  public abstract QueueImage image();

  /** The same without what the rows hold. */
  public final QueueImage imageBesideRows() {
    return new QueueImage(
        queue,
        version,
        settings,
        nextNumber,
        purgedAtMillis,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        tasks(),
        new IndexHead(RowWriter.encode(this::write), true, lastUnboundedSend()));
  }

  long lastUnboundedSend() {
    return 0;
  }

  /** Writes its counters, and where its maps begin. */
  void write(RowWriter out) {
    space.write(out);
    touched.write(out);
    sentTimes.write(out);
  }

  void read(RowReader in, boolean hasTimes) {
    space.read(in);
    touched.read(in);
    if (hasTimes) {
      sentTimes.read(in);
    }
  }

  /** What the queue takes of the memory, about; {@link HeldBytes} says how it is known. */
  public long heldBytes() {
    return HeldBytes.QUEUE;
  }

  /** A published summary of the queue as it is now. */
  public abstract QueueGauge gauge(long nowMillis, long retentionClockMillis);

  /** Converts a time of the retention clock, given what both clocks show now. */
  static long inQueueTime(long millis, long nowMillis, long retentionClockMillis) {
    return millis == TimeHeap.NEVER ? TimeHeap.NEVER : millis - retentionClockMillis + nowMillis;
  }

  /** Takes newer settings. */
  public final void configure(long newVersion, QueueSettings newSettings) {
    version = newVersion;
    settings = newSettings;
  }

  /** Takes a new message, ready or delayed. */
  public abstract void store(
      long number, long visibleAtMillis, long sentAtMillis, String group, long nowMillis);

  /**
   * Takes a message that has been in other queues.
   *
   * @param retentionMillis the retention clock now; the message itself may be older
   */
  public abstract void arrive(MessageArrived message, long retentionMillis, long nowMillis);

  /** Notes a receive or a change of visibility; a time not later than now means ready. */
  public abstract void hide(MessageHidden receipt, long nowMillis);

  /** Makes one message visible; {@link #nextVisibleAtMillis} must have passed. */
  public abstract void releaseNext(long nowMillis);

  /** Takes one message out: deleted, parked or expired. */
  public abstract void remove(long number, long nowMillis);

  /** Takes all messages out up to this number. */
  public final void removeUpTo(long number) {
    if (isAll(number)) {
      clear();
    } else {
      removeEachUpTo(number);
    }
  }

  /** Its work grows with the entries that it removes. */
  abstract void removeEachUpTo(long number);

  /** Takes all messages out without reading a row. */
  void clear() {
    space.clear();
    touched.clear();
    sentTimes.forgetBelow(Long.MAX_VALUE);
  }

  /** Whether no message has a higher number. */
  final boolean isAll(long upTo) {
    return upTo >= nextNumber - 1;
  }

  /** At least the number of messages and intervals that have an entry of their own. */
  abstract long entries();

  /** The lowest number whose removal removes such an entry, or {@link Long#MAX_VALUE}. */
  abstract long firstEntry();

  @Override
  public final long expiryWork(long upTo) {
    return upTo == 0 || isAll(upTo) ? 0 : Math.clamp(upTo - firstEntry() + 1, 0, entries());
  }

  @Override
  public final long expiryStep(long upTo, int most) {
    return expiryWork(upTo) <= most ? upTo : firstEntry() + most - 1;
  }

  /** Takes all messages out up to this number, because the owner wants it so. */
  public void purge(long upTo, long atMillis) {
    removeUpTo(upTo);
    purgedAtMillis = atMillis;
  }

  /**
   * Puts the task in place of the one of its id, or before all others; the oldest are forgotten.
   */
  public void keep(MoveTask task) {
    for (int i = 0; i < tasks.size(); i++) {
      if (tasks.get(i).taskId().equals(task.taskId())) {
        tasks.set(i, task);
        return;
      }
    }
    tasks.addFirst(task);
    if (tasks.size() > Limits.MOVE_TASKS) {
      tasks.removeLast();
    }
  }

  /** Queue time when the next hidden message becomes visible, or {@link TimeHeap#NEVER}. */
  public abstract long nextVisibleAtMillis();

  /** What the retention clock shows when the next messages expire, or {@link TimeHeap#NEVER}. */
  public abstract long nextExpiryMillis();

  /** Queue time when sends should be forgotten, or {@link TimeHeap#NEVER}. */
  public abstract long nextForgettingMillis();

  /** The next message gets this number, which is not below the one it would have got. */
  public final void skipTo(long number) {
    nextNumber = number;
  }

  final void took(long number) {
    nextNumber = number + 1;
  }

  /** Messages that the index knows more of than that they are there, and that are not hidden. */
  final long returned() {
    return touched.size() - touched.hidden();
  }

  final long nextMarkExpiryMillis() {
    long oldest = sentTimes.oldestMillis();
    return oldest == Long.MAX_VALUE ? TimeHeap.NEVER : oldest + settings.retentionMillis() + 1;
  }

  @Override
  public final QueueId queue() {
    return queue;
  }

  @Override
  public final long version() {
    return version;
  }

  @Override
  public final QueueSettings settings() {
    return settings;
  }

  @Override
  public final long nextNumber() {
    return nextNumber;
  }

  @Override
  public final long purgedAtMillis() {
    return purgedAtMillis;
  }

  @Override
  public final int inFlight() {
    return touched.inFlight();
  }

  @Override
  public final @Nullable Touched touched(long number) {
    return touched.get(number);
  }

  @Override
  public final List<MoveTask> tasks() {
    return List.copyOf(tasks);
  }

  @Override
  public final long sentAtMillis(long number) {
    Touched message = touched.get(number);
    return message != null && message.arrival() != null
        ? message.arrivedSentMillis()
        : sentTimes.sentAtMillis(number);
  }

  @Override
  public final long expiredUpTo(long retentionClockMillis) {
    return sentTimes.sentBefore(retentionClockMillis - settings.retentionMillis());
  }

  @Override
  public final int inFlightUpTo(long number) {
    return isAll(number)
        ? inFlight()
        : (int) touched.upTo(number).filter(Touched::isInFlight).count();
  }
}
