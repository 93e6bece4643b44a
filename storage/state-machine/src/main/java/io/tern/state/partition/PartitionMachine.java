package io.tern.state.partition;

import io.tern.state.Change;
import io.tern.state.ClockRules;
import io.tern.state.Command;
import io.tern.state.Decision;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevelRules;
import io.tern.state.PartitionId;
import io.tern.state.PartitionImage;
import io.tern.state.QueueId;
import io.tern.state.Rejections;
import io.tern.state.ReplicatedMachine;
import io.tern.state.Reply;
import io.tern.state.RestoreRules;
import io.tern.state.TopicChange;
import io.tern.state.TopicCommand;
import io.tern.state.TopicId;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.crossing.OutboxRules;
import io.tern.state.index.IndexCache;
import io.tern.state.queue.QueueGauge;
import io.tern.state.queue.QueueImage.RememberedSend;
import io.tern.state.queue.QueueView;
import io.tern.state.queue.QuietGauge;
import io.tern.state.service.HostedService;
import io.tern.state.sizes.QueueBytes;
import io.tern.state.topic.TopicView;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The machine of a data partition: sends each command to its rule. One replica's apply thread calls
 * it, and no other.
 */
public final class PartitionMachine implements ReplicatedMachine {
  private final PartitionState state;
  private final PartitionServices services;

  private final IndexCache cache;

  private PartitionMachine(PartitionImage image, List<HostedService> hosted, IndexCache cache) {
    this.cache = cache;
    state = new PartitionState(image, cache);
    services = new PartitionServices(state, hosted, image.services());
  }

  /** A partition at the beginning of its log. */
  public static PartitionMachine empty() {
    return empty(List.of());
  }

  /** The same with services, whose machines must be new. */
  public static PartitionMachine empty(List<HostedService> services) {
    return of(PartitionImage.EMPTY, services);
  }

  /** A partition as a snapshot kept it. */
  public static PartitionMachine of(PartitionImage image) {
    return of(image, List.of());
  }

  /**
   * The same with services, whose machines must be new.
   *
   * @throws io.tern.state.UnknownFeatureLevel if the image has a service that is not among them
   */
  public static PartitionMachine of(PartitionImage image, List<HostedService> services) {
    return of(image, services, IndexCache.inMemory());
  }

  /**
   * The same with storage, as every replica has it. The cache must be new, and its rows those of
   * the image.
   */
  public static PartitionMachine of(
      PartitionImage image, List<HostedService> services, IndexCache cache) {
    return new PartitionMachine(image, services, cache);
  }

  /** How far the retention clock is ahead of queue time, as of the last entry. */
  public long retentionOffsetMillis() {
    return state.retentionMillis() - state.clock().queueMillis();
  }

  @Override
  public List<Change> advance(EntryTime time) {
    Change clock = ClockRules.advance(state.clock(), state.retentionMillis(), time);
    if (!state.isRestored()) {
      return List.of(clock);
    }
    long highest = Math.max(state.highestCounter(), services.highestNumber());
    Change.NumbersSkipped skipped = RestoreRules.skipNumbers(highest, state.clock(), time);
    List<Change> changes = new ArrayList<>(List.of(clock, skipped));
    changes.addAll(services.restored(skipped.next()));
    return changes;
  }

  /** Uses the clock of the state, which is not older than the entry's time. */
  @Override
  public Decision decide(Command command, EntryTime time) {
    cache.trim();
    return switch (command) {
      case Command.SendMessage c -> SendRules.send(state, c);
      case Command.ReceiveMessages c -> ReceiveRules.receive(state, c);
      case Command.DeleteMessage c -> SettleRules.delete(state, c);
      case Command.ChangeVisibility c -> SettleRules.changeVisibility(state, c);
      case Command.PurgeQueue c -> SettleRules.purge(state, c);
      case Command.StartMoveTask c -> MoveTaskRules.start(state, c);
      case Command.AdvanceMoveTask c -> MoveTaskRules.advance(state, c);
      case Command.CancelMoveTask c -> MoveTaskRules.cancel(state, c);
      case Command.TakeOut c -> TakeOutRules.takeOut(state, c);
      case TopicCommand.Publish c -> PublishRules.publish(state, c);
      case TopicCommand.GiveUpMessage c -> SettleRules.giveUp(state, c);
      case TopicCommand.AdvanceReplay c -> ReplayRules.advance(state, c);
      case TopicCommand.AdvanceBroadcast c -> BroadcastRules.advance(state, c);
      case TopicCommand.InspectTopic c -> TopicRules.inspect(state, c);
      case TopicCommand.DeleteArchived c -> BodyRules.deleteArchived(state, c);
      case Command.AcceptDeliveries c -> CrossingRules.accept(state, services, c);
      case Command.SettleOutbox c -> OutboxRules.settle(state.crossing(), c);
      case Command.Tick _ -> TimeRules.tick(state).withSteps(services.ticks());
      case Command.AdvanceLogic c -> FeatureLevelRules.advance(state.logic(), c);
      case Command.ServiceCommand c -> services.decide(c);
      case Command.CatalogueCommand _ -> Rejections.wrongMachine();
    };
  }

  @Override
  public void evolve(Change change) {
    state.evolve(change);
    cache.trim();
    if (change instanceof Change.ServiceChange ofService) {
      services.evolve(ofService);
    }
  }

  @Override
  public PartitionImage image() {
    return state.image(/* isComplete= */ true).withServices(services.images()).plain();
  }

  @Override
  public PartitionImage currentImage() {
    cache.flush();
    return state.image(/* isComplete= */ false).withServices(services.images());
  }

  @Override
  public long heldBytes() {
    return state.heldBytes() + services.heldBytes();
  }

  @Override
  public long hash() {
    return state.hash();
  }

  @Override
  public int logic() {
    return state.logic();
  }

  /** The service of that number, for reading its state between entries. */
  public HostedService service(int number) {
    return services.service(number);
  }

  /** The queue's summary, or null when this partition does not hold it. */
  public @Nullable QueueGauge gauge(QueueId queue) {
    return state.gauge(queue);
  }

  /** What of a standard queue is not of noisy groups; null of any other queue. */
  public @Nullable QuietGauge quietGauge(QueueId queue) {
    return state.quietGauge(queue);
  }

  /**
   * The summaries that changed since they were last taken, by a change of their queue or because
   * time made messages visible; after a start, all. Removed queues are not among them.
   */
  public List<QueueGauge> takeChangedGauges() {
    return state.takeChangedGauges();
  }

  /** Has the next taker get all summaries, for a leader that knows none. */
  public void markGauges() {
    state.markGauges();
  }

  /** The move tasks that run, by queue, as the changes that made them so. */
  public List<Change.MoveTaskChanged> runningMoveTasks() {
    return state.runningTasks();
  }

  /** The replays that have something to do, as the changes that made them so. */
  public List<TopicChange.ReplayChanged> activeReplays() {
    return state.topics().activeReplays();
  }

  /** The queue, for reading between entries; null when this partition does not hold it. */
  public @Nullable QueueView queue(QueueId queue) {
    return state.queue(queue);
  }

  /** The total of those messages of the queue whose sizes are known. */
  public QueueBytes bytes(QueueId queue) {
    return state.sizes().total(queue);
  }

  /** The answer to a send or a publish if it is a repetition, and so stores nothing; else null. */
  public @Nullable Reply repetition(Command command) {
    RememberedSend first =
        switch (command) {
          case Command.SendMessage c when c.deduplication() != null -> {
            QueueView queue = queue(c.queue());
            yield queue == null ? null : queue.remembered(c.deduplication());
          }
          case TopicCommand.Publish c when c.deduplication() != null -> {
            TopicView topic = topic(c.topic());
            yield topic == null ? null : topic.remembered(c.deduplication());
          }
          case Command _ -> null;
        };
    return SendRules.repetition(state, first);
  }

  /** The topics that keep bodies here, for reading between entries. */
  public Iterable<? extends TopicView> topicsWithBodies() {
    return state.topics().keepingBodies(0);
  }

  /** What is known here of the topic, for reading between entries; null when nothing is. */
  public @Nullable TopicView topic(TopicId topic) {
    return state.topics().topic(topic);
  }

  /** The number at which the topic's archive begins; the greatest long if there is none. */
  public long firstArchived(TopicId topic) {
    TopicView known = topic(topic);
    return known == null ? Long.MAX_VALUE : known.archivedFrom(state.retentionMillis());
  }

  /** Queue time when the next hidden message of any queue becomes visible. */
  public long nextVisibleAtMillis() {
    return state.times().nextVisibleAtMillis();
  }

  /**
   * Queue time when a tick would expire messages, forget sends or receive attempts, or look for
   * bodies that nobody needs, or {@link Long#MAX_VALUE}. The slew of the retention clock may move
   * it a little; an early tick does nothing.
   */
  @Override
  public long nextWakeUpMillis() {
    if (hasOverdueWork()) {
      return state.clock().queueMillis();
    }
    long expiryMillis = state.times().nextExpiryMillis();
    long expireAt =
        expiryMillis == Long.MAX_VALUE
            ? Long.MAX_VALUE
            : state.clock().queueMillis() + Math.max(0, expiryMillis - state.retentionMillis());
    long forgetAt =
        Math.min(state.times().nextForgettingMillis(), state.topics().nextForgettingMillis());
    long checkAt = Math.min(state.topics().nextCheckMillis(), services.nextWakeUpMillis());
    long releaseAt = state.times().hasManyHidden() ? nextVisibleAtMillis() : Long.MAX_VALUE;
    long dueAt = Math.min(Math.min(expireAt, forgetAt), Math.min(checkAt, releaseAt));
    return Math.min(dueAt, state.times().nextAttemptsMillis());
  }

  @Override
  public boolean hasOverdueWork() {
    long forgetAt =
        Math.min(state.times().nextForgettingMillis(), state.topics().nextForgettingMillis());
    long freeAt = Math.min(state.topics().nextCheckMillis(), state.times().nextAttemptsMillis());
    return Math.min(nextVisibleAtMillis(), Math.min(forgetAt, freeAt))
            <= state.clock().queueMillis()
        || state.sizes().hasRemovals()
        || state.times().nextExpiryMillis() <= state.retentionMillis();
  }

  /** The partitions for which something waits in an outbox, lowest first. */
  @Override
  public List<PartitionId> waitingDestinations() {
    return state.crossing().waitingDestinations();
  }

  /** What waits for that partition after that number, in order, at most so many. */
  @Override
  public List<OutboxEntry> waiting(PartitionId destination, long afterNumber, int limit) {
    return state.crossing().waiting(destination, afterNumber, limit);
  }
}
