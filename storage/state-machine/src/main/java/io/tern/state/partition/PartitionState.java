package io.tern.state.partition;

import io.tern.state.Bytes;
import io.tern.state.Change;
import io.tern.state.Change.AttemptRemembered;
import io.tern.state.Change.ClockAdvanced;
import io.tern.state.Change.DeduplicationForgotten;
import io.tern.state.Change.DeduplicationRemembered;
import io.tern.state.Change.InboxAdvanced;
import io.tern.state.Change.MessageArrived;
import io.tern.state.Change.MessageHidden;
import io.tern.state.Change.MessageParked;
import io.tern.state.Change.MessageRemoved;
import io.tern.state.Change.MessageStored;
import io.tern.state.Change.MessagesExpired;
import io.tern.state.Change.MoveTaskChanged;
import io.tern.state.Change.OutboxAppended;
import io.tern.state.Change.OutboxSettled;
import io.tern.state.Change.QueueInstalled;
import io.tern.state.Change.QueuePurged;
import io.tern.state.Change.QueueRemoved;
import io.tern.state.ChangeHash;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevel;
import io.tern.state.Listing;
import io.tern.state.PartitionImage;
import io.tern.state.QueueId;
import io.tern.state.TopicChange;
import io.tern.state.TopicChange.NotificationStored;
import io.tern.state.crossing.CrossingState;
import io.tern.state.index.IndexCache;
import io.tern.state.queue.FifoQueue;
import io.tern.state.queue.MessageQueue;
import io.tern.state.queue.QueueGauge;
import io.tern.state.queue.QueueImage;
import io.tern.state.queue.QueueImage.Attempt;
import io.tern.state.queue.QueueImage.RememberedSend;
import io.tern.state.queue.QueueView;
import io.tern.state.queue.QuietGauge;
import io.tern.state.queue.StandardQueue;
import io.tern.state.sizes.MessageSizes;
import io.tern.state.topic.TopicsState;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The index of a data partition. The machine evolves it; rules read its view. */
final class PartitionState implements PartitionView {
  private EntryTime clock;
  private long retentionMillis;
  private final ChangeHash hash;
  private int logic;
  private long firstNumber;
  private boolean restored;

  /** For looking up only; whatever is told in order goes by queue number. */
  private final Map<QueueId, HeldQueue> queues = new HashMap<>();

  private final IndexCache cache;
  private final QueueTimes times;
  private final CrossingState crossing;
  private final TopicsState topics;
  private final MessageSizes sizes;
  private final ChangedQueues changed = new ChangedQueues();
  private final RunningTasks runningTasks = new RunningTasks();
  private long queueBytes;

  /** Every entry begins it anew, so no image holds it. */
  private long movedBytes;

  PartitionState(PartitionImage image, IndexCache cache) {
    this.cache = cache;
    times = new QueueTimes(cache, this::moved);
    clock = image.clock();
    retentionMillis = image.retentionMillis();
    hash = new ChangeHash(image.hash());
    FeatureLevel.require(image.logic());
    logic = image.logic();
    firstNumber = image.firstNumber();
    restored = image.restored();
    crossing = CrossingState.of(image.crossing());
    cache.advance(now());
    for (QueueImage queue : image.queues()) {
      hold(MessageQueue.of(cache, queue, now()));
      cache.trim();
    }
    topics = new TopicsState(cache, image.topics(), this::oldestNumber);
    sizes = new MessageSizes(cache, image.sizes(), topics);
  }

  private List<HeldQueue> inOrder() {
    return queues.values().stream().sorted(Comparator.comparing(h -> h.queue().queue())).toList();
  }

  PartitionImage image(boolean isComplete) {
    return new PartitionImage(
        clock,
        retentionMillis,
        hash.value(),
        Listing.of(
            inOrder(), held -> isComplete ? held.queue().image() : held.queue().imageBesideRows()),
        topics.image(isComplete),
        crossing.image(),
        logic,
        firstNumber,
        restored,
        List.of(),
        rules().recordsSizes() ? sizes.image(isComplete) : Bytes.EMPTY);
  }

  void evolve(Change change) {
    hash.add(change);
    switch (change) {
      case Change.PartitionChange partition -> {
        evolvePartition(partition);
        if (rules().recordsSizes()) {
          sizes.evolve(partition);
        }
      }
      case Change.CommonChange common -> evolveCommon(common);
      case Change.CatalogueChange catalogue ->
          throw new IllegalStateException("Not of a data partition: " + catalogue);
    }
  }

  private void evolvePartition(Change.PartitionChange change) {
    switch (change) {
      case QueueInstalled c -> install(c);
      case QueueRemoved c -> remove(c.queue());
      case QueuePurged c -> on(c.queue(), queue -> queue.purge(c.upTo(), c.purgedAtMillis()));
      case MessageStored c ->
          store(c.queue(), c.number(), c.visibleAtMillis(), c.retentionMillis(), c.group());
      case MessageArrived c -> on(c.queue(), queue -> queue.arrive(c, retentionMillis, now()));
      case MessageHidden c -> {
        HeldQueue held = held(c.queue());
        held.queue().hide(c, now());
        moved(held);
      }
      case MessageRemoved c -> {
        HeldQueue held = held(c.queue());
        held.queue().remove(c.number(), now());
        moved(held);
      }
      case MessageParked c -> {
        movedBytes += sizes.bytesAtMost(c.queue(), c.number());
        on(c.queue(), queue -> queue.remove(c.number(), now()));
        crossing.evolve(new OutboxAppended(c.destination(), c.outboxNumber(), c.crossing()));
      }
      case NotificationStored c -> {
        store(c.queue(), c.number(), c.visibleAtMillis(), c.retentionMillis(), c.group());
        if (!sizes.bodies().isCounted(c.notification().topic(), c.notification().body())) {
          topics.evolve(c, clock, rules());
        }
      }
      case TopicChange c -> topics.evolve(c, clock, rules());
      case Change.ServiceChange _ -> {} // PartitionServices holds that state.
      case MessagesExpired c -> on(c.queue(), queue -> queue.removeUpTo(c.upTo()));
      case DeduplicationRemembered c ->
          onFifo(
              c.queue(),
              queue ->
                  queue.remember(
                      new RememberedSend(c.number(), c.deduplication(), c.atMillis()), rules()));
      case DeduplicationForgotten c -> onFifo(c.queue(), queue -> queue.forgetSends(c.upTo()));
      case AttemptRemembered c -> {
        Attempt attempt = new Attempt(c.attemptId(), c.atMillis(), c.untilMillis(), c.deliveries());
        onFifo(c.queue(), queue -> queue.attempts().remember(attempt, rules()));
      }
      case MoveTaskChanged c -> {
        on(c.queue(), queue -> queue.keep(c.task()));
        runningTasks.keep(c.queue(), c.task());
      }
    }
  }

  private void store(
      QueueId queue, long number, long visibleAtMillis, long retentionMillis, String group) {
    HeldQueue held = held(queue);
    held.queue().store(number, visibleAtMillis, retentionMillis, group, now());
    moved(held);
  }

  private void on(QueueId queue, Consumer<MessageQueue> evolution) {
    HeldQueue held = held(queue);
    evolution.accept(held.queue());
    moved(held);
  }

  private void onFifo(QueueId queue, Consumer<FifoQueue> evolution) {
    on(
        queue,
        held -> {
          if (!(held instanceof FifoQueue fifo)) {
            throw new IllegalStateException("Not a FIFO queue: " + queue);
          }
          evolution.accept(fifo);
        });
  }

  private long now() {
    return clock.queueMillis();
  }

  private void evolveCommon(Change.CommonChange change) {
    switch (change) {
      case ClockAdvanced c -> advance(c);
      case OutboxAppended c -> crossing.evolve(c);
      case OutboxSettled c -> crossing.evolve(c);
      case InboxAdvanced c -> crossing.evolve(c);
      case Change.LogicAdvanced c -> {
        FeatureLevel.require(c.level());
        logic = c.level();
      }
      case Change.NumbersSkipped c -> {
        firstNumber = c.next();
        restored = false;
        inOrder().forEach(held -> held.queue().skipTo(c.next()));
        topics.skipTo(c.next());
      }
    }
  }

  private void advance(ClockAdvanced change) {
    clock = change.time();
    movedBytes = 0;
    retentionMillis = change.retentionMillis();
    cache.advance(now());
    releaseDue();
    times.forgetAttempts(now());
    sizes.removeStep(queue -> changed.add(held(queue)));
  }

  private void releaseDue() {
    times.release(now(), rules().stepMessages());
  }

  private void install(QueueInstalled change) {
    HeldQueue known = queues.get(change.queue());
    if (known == null) {
      MessageQueue queue =
          MessageQueue.empty(cache, change.queue(), change.version(), change.settings());
      queue.skipTo(firstNumber);
      hold(queue);
    } else {
      known.queue().configure(change.version(), change.settings());
      moved(known);
      if (known.queue().nextVisibleAtMillis() <= now()) {
        releaseDue();
      }
    }
  }

  private void hold(MessageQueue queue) {
    HeldQueue held = new HeldQueue(queue);
    queues.put(queue.queue(), held);
    queue.tasks().forEach(task -> runningTasks.keep(queue.queue(), task));
    moved(held);
  }

  private void remove(QueueId queue) {
    HeldQueue held = held(queue);
    held.queue().purge(Long.MAX_VALUE, now());
    times.update(held);
    runningTasks.remove(queue);
    queues.remove(queue);
    queueBytes -= held.heldBytes();
    changed.remove(held);
    topics.queueRemoved(queue);
  }

  /** Brings the orders that span all queues up to date with this queue. */
  private void moved(HeldQueue held) {
    times.update(held);
    queueBytes += held.heldBytesChange();
    changed.add(held);
  }

  long heldBytes() {
    return queueBytes + topics.heldBytes() + crossing.heldBytes();
  }

  private HeldQueue held(QueueId queue) {
    HeldQueue held = queues.get(queue);
    if (held == null) {
      throw new IllegalStateException("A change of a queue that is not here: " + queue);
    }
    return held;
  }

  @Nullable QueueGauge gauge(QueueId queue) {
    HeldQueue held = queues.get(queue);
    return held == null ? null : held.queue().gauge(now(), retentionMillis);
  }

  @Nullable QuietGauge quietGauge(QueueId queue) {
    HeldQueue held = queues.get(queue);
    return held != null && held.queue() instanceof StandardQueue standard
        ? standard.quietGauge(now())
        : null;
  }

  void markGauges() {
    inOrder().forEach(changed::add);
  }

  List<QueueGauge> takeChangedGauges() {
    return changed.takeGauges(cache, now(), retentionMillis);
  }

  private long oldestNumber(QueueId queue) {
    HeldQueue held = queues.get(queue);
    return held == null ? Long.MAX_VALUE : held.queue().oldestNumber();
  }

  long hash() {
    return hash.value();
  }

  QueueTimes times() {
    return times;
  }

  List<MoveTaskChanged> runningTasks() {
    return runningTasks.all();
  }

  boolean isRestored() {
    return restored;
  }

  long highestCounter() {
    return inOrder().stream()
        .mapToLong(held -> held.queue().nextNumber())
        .reduce(Math.max(firstNumber, topics.highestCounter()), Math::max);
  }

  @Override
  public long firstNumber() {
    return firstNumber;
  }

  @Override
  public EntryTime clock() {
    return clock;
  }

  @Override
  public int logic() {
    return logic;
  }

  @Override
  public long retentionMillis() {
    return retentionMillis;
  }

  @Override
  public @Nullable QueueView queue(QueueId queue) {
    HeldQueue held = queues.get(queue);
    return held == null ? null : held.queue();
  }

  @Override
  public List<QueueView> queuesWithExpired(int limit) {
    return times.withExpired(retentionMillis, limit);
  }

  @Override
  public List<QueueView> queuesWithForgettable(int limit) {
    return times.withForgettable(now(), limit);
  }

  @Override
  public TopicsState topics() {
    return topics;
  }

  @Override
  public CrossingState crossing() {
    return crossing;
  }

  @Override
  public MessageSizes sizes() {
    return sizes;
  }

  @Override
  public long movedBytes() {
    return movedBytes;
  }
}
