package io.tern.node.queues;

import io.tern.disk.PeekedRows;
import io.tern.disk.StoredContent;
import io.tern.node.partition.AdmissionControl;
import io.tern.node.partition.CommandBatcher;
import io.tern.node.partition.LeaderTask;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.partition.PendingEntry;
import io.tern.node.raft.RaftFailure;
import io.tern.proto.content.NotificationContent;
import io.tern.proto.peer.BrowseAnswer;
import io.tern.proto.peer.BrowseCall;
import io.tern.state.AppliedEntry;
import io.tern.state.Bytes;
import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.FeatureLevel;
import io.tern.state.FullDisk;
import io.tern.state.MemoryPressure;
import io.tern.state.QueueId;
import io.tern.state.ReplicatedMachine;
import io.tern.state.Reply;
import io.tern.state.TopicChange;
import io.tern.state.TopicCommand;
import io.tern.state.TopicId;
import io.tern.state.limits.PollLimits;
import io.tern.state.partition.PartitionMachine;
import io.tern.state.queue.QueueGauge;
import io.tern.state.queue.QueueView;
import io.tern.state.queue.QuietGauge;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The queues of one partition during a term: their gauges, the long polls, the newest messages in
 * memory, the move tasks.
 */
public final class QueueLeaderTask implements LeaderTask {
  private final LeaderTerm term;
  private final CommandBatcher batcher;
  private final QueueTraffic traffic;
  private final QueueGauges gauges = new QueueGauges();
  private final DeadLetterWaits deadLetters = new DeadLetterWaits();
  private final IdleConsumers idle = new IdleConsumers();
  private final List<QueueListener> listeners = new CopyOnWriteArrayList<>();
  private final QueuePorts ports;
  private final MessageBodies bodies;
  private final WideReceives receives;
  private final LongPolls polls;
  private final MoveTaskDriver moveTasks;

  /** The level that the partition has applied. */
  private volatile int logic;

  QueueLeaderTask(LeaderTerm term, QueuePorts ports) {
    this.term = term;
    this.batcher = term.batcher();
    this.traffic = ports.traffic();
    this.ports = ports;
    this.bodies = new MessageBodies(term, ports);
    this.receives = new WideReceives(batcher);
    this.polls =
        new LongPolls(
            receives::submit,
            gauges,
            this::keepsDeadLetters,
            batcher::queueMillis,
            term.ports().timer());
    this.moveTasks =
        new MoveTaskDriver(
            this::stepMoveTask,
            term.relay()::waiting,
            ports.routes(),
            batcher::now,
            term.ports(),
            new FilteredSteps(this::browse, ports.routes(), ports.keyring().messages())::next);
    term.relay()
        .add(
            new ParkedPayload(
                (destination, number) -> term.rows().parked(destination, number),
                new CarriedContent(ports.rendering(), ports.keyring()),
                deadLetters));
  }

  /** That of a data partition's term. */
  public static QueueLeaderTask of(LeaderTerm term) {
    return term.leaderTask(QueueLeaderTask.class);
  }

  /** Adds a listener before the term begins. */
  public void listen(QueueListener listener) {
    listeners.add(listener);
  }

  /**
   * Receives, waiting if the request says so and until {@code enough} is done at the latest;
   * messages come with their bodies.
   */
  public CompletableFuture<ReceivedMessages> receive(
      ReceiveRequest request, CompletableFuture<Void> enough) {
    QueueId queue = request.queue();
    if (!takesReceive(queue)) {
      return withBodies(request, AdmissionControl.MEMORY_REFUSAL);
    }
    long beganMillis = queueMillis();
    CompletableFuture<Reply> reply = polls.receive(request, enough);
    CompletableFuture<ReceivedMessages> answer =
        reply.thenCompose(taken -> {
          idle.received(queue, taken, queueMillis() - beganMillis);
          return deadLetters.hasAny(queue)
              ? deadLetters.ofQueue(queue).thenCompose(_ -> withBodies(request, taken))
              : withBodies(request, taken);
        });
    var _ =
        answer.whenComplete((_, _) -> {
          if (answer.isCancelled() && !reply.cancel(false) && !reply.isCompletedExceptionally()) {
            // It left while the bodies were read.
            Poll.giveBack(request, reply.join(), batcher::submit);
          }
        });
    return answer;
  }

  private CompletableFuture<ReceivedMessages> withBodies(ReceiveRequest request, Reply reply) {
    QueueId queue = request.queue();
    if (reply instanceof Reply.Rejected rejected) {
      return CompletableFuture.completedFuture(
          new ReceivedMessages.Refused(rejected.code(), rejected.detail()));
    }
    if (!(reply instanceof Reply.MessagesReceived received)) {
      throw new IllegalStateException("a receive was answered with " + reply);
    }
    if (received.deliveries().isEmpty()) {
      traffic.foundNothing(queue);
      return CompletableFuture.completedFuture(ReceivedMessages.Messages.none(queue));
    }
    boolean onlyNoisyWait = gauges.find(queue).filter(QueueGauge::onlyNoisyWait).isPresent();
    return bodies
        .plain(queue, received.deliveries(), request.contentBytes())
        .thenApply(found -> receives.fitting(queue, found))
        .thenApply(found ->
            onlyNoisyWait && found instanceof ReceivedMessages.Messages taken
                ? new ReceivedMessages.Messages(queue, taken.messages(), true)
                : found);
  }

  private boolean keepsDeadLetters() {
    return term.admission().isDiskFull() && FeatureLevel.BOUNDED_MOVES.in(logic);
  }

  private CompletableFuture<Reply> stepMoveTask(Command.QueueCommand step) {
    List<Reply> refusal = term.admission().diskRefusal(List.of(step));
    if (refusal == null) {
      return batcher.submit(step);
    }
    traffic.held(step.queue());
    return CompletableFuture.completedFuture(refusal.getFirst());
  }

  private boolean takesReceive(QueueId queue) {
    return term.admission().pressure().takesReceive(gauges.find(queue).orElse(null));
  }

  /** Ends with true once there is something to receive, with false at the end of the wait. */
  CompletableFuture<Boolean> look(ReceiveRequest look) {
    return polls.receive(look).thenApply(reply -> reply instanceof Reply.Done);
  }

  /** Receives from a queue of deliveries, at once; a full answer says that there may be more. */
  public CompletableFuture<List<ReceivedNotification>> receiveNotifications(
      QueueId queue, int maxMessages, long visibilityMillis) {
    if (!takesReceive(queue)) {
      return CompletableFuture.completedFuture(List.of());
    }
    return batcher
        .submit(new Command.ReceiveMessages(queue, maxMessages, visibilityMillis, ""))
        .thenCompose(reply ->
            reply instanceof Reply.MessagesReceived received
                ? bodies.whole(queue, received.deliveries())
                : CompletableFuture.completedFuture(List.of()));
  }

  /** Shows messages of a queue and changes nothing. */
  CompletableFuture<PeekedMessages> peek(PeekedRows.Look look) {
    return bodies.peek(look, queueMillis());
  }

  /** Searches messages of a queue and changes nothing; cancelling ends the search. */
  CompletableFuture<BrowseAnswer> browse(BrowseCall call) {
    CompletableFuture<BrowseAnswer> answer = new CompletableFuture<>();
    var _ =
        inspect(new QueueId(call.getQueue()))
            .thenAccept(gauge -> {
              long total = gauge.map(it -> it.visible() + it.inFlight() + it.delayed()).orElse(0L);
              if (total == 0) {
                // A busy queue that is empty has many deleted rows, which nobody need go through.
                answer.complete(BrowseAnswer.getDefaultInstance());
              } else {
                ports
                    .browses()
                    .run(new Browse(term, bodies, ports.keyring().messages(), call, total), answer);
              }
            })
            .exceptionally(failure -> {
              answer.completeExceptionally(failure);
              return null;
            });
    return answer;
  }

  /** The queue's summary, if it was touched since the term began. */
  public Optional<QueueGauge> gauge(QueueId queue) {
    return gauges.find(queue);
  }

  /** Counts of a queue as of now; empty when the partition does not hold it. */
  CompletableFuture<Optional<QueueGauge>> inspect(QueueId queue) {
    Optional<QueueGauge> known = gauges.find(queue);
    if (known.isPresent() && known.get().nextVisibleAtMillis() > queueMillis()) {
      return CompletableFuture.completedFuture(known);
    }
    return term.inspect(machine ->
        Optional.ofNullable(data(machine).gauge(queue)).filter(_ -> !isDeleted(machine, queue)));
  }

  /** What of a standard queue is not of noisy groups; empty of any other queue. */
  CompletableFuture<Optional<QuietGauge>> inspectQuiet(QueueId queue) {
    return term.inspect(machine -> Optional.ofNullable(data(machine).quietGauge(queue)));
  }

  /** A published message of this partition, if it is still in memory. */
  public Optional<Bytes> recentBody(TopicId topic, long number) {
    return bodies.recentBody(topic, number);
  }

  /** The notification in a row with its message, if it is one. It may read the disk. */
  public Optional<NotificationContent> notification(StoredContent content) {
    return bodies.notification(content);
  }

  /** The time that visibility runs on. */
  long queueMillis() {
    return batcher.queueMillis();
  }

  int parkedPolls() {
    return polls.parkedPolls();
  }

  @Override
  public void begin(ReplicatedMachine machine) {
    logic = machine.logic();
    data(machine).markGauges();
    data(machine).runningMoveTasks().forEach(moveTasks::changed);
  }

  @Override
  public boolean fillsDisk(Command command) {
    return FullDisk.refuses(command);
  }

  @Override
  public boolean fits(Command command, MemoryPressure pressure) {
    return pressure.takes(command, gauges::find);
  }

  /** A repetition of a FIFO send or publish stores nothing, so it succeeds on a full queue. */
  @Override
  public @Nullable CompletableFuture<List<Reply>> answerThrottled(
      List<Command> commands, Reply refusal) {
    return commands.stream().anyMatch(QueueLeaderTask::isDeduplicated)
        ? term.inspect(machine ->
            commands.stream()
                .map(each -> Objects.requireNonNullElse(data(machine).repetition(each), refusal))
                .toList())
        : null;
  }

  private static boolean isDeduplicated(Command command) {
    return (command instanceof Command.SendMessage send && send.deduplication() != null)
        || (command instanceof TopicCommand.Publish publish && publish.deduplication() != null);
  }

  /** A delete is not urgent if it holds nothing back, and its consumer or others are idle. */
  @Override
  public @Nullable CompletableFuture<List<Reply>> prepare(List<Command> commands) {
    if (commands.size() == 1
        && commands.getFirst() instanceof Command.DeleteMessage delete
        && gauges.find(delete.queue()).filter(gauge -> gauge.visible() == 0).isPresent()) {
      if (idle.take(delete) && batcher.expectsEntryWithin(PollLimits.IDLE_DELETE_MILLIS)) {
        return batcher.submitWithin(delete, PollLimits.IDLE_DELETE_MILLIS).thenApply(List::of);
      }
      if (polls.receivers(delete.queue()) > 1) {
        return batcher.submitWithNext(delete).thenApply(List::of);
      }
    }
    return null;
  }

  /** A parked receive stands in the entry that brings its message, which saves it a round. */
  @Override
  public void ride(PendingEntry entry) {
    if (polls.parkedPolls() > 0 && term.admission().pressure() != MemoryPressure.CRITICAL) {
      Arrivals.of(entry.commands())
          .forEach((queue, messages) -> polls.ride(queue, messages, entry));
    }
  }

  @Override
  public void applied(AppliedEntry entry, ReplicatedMachine machine) {
    logic = machine.logic();
    entry.changes().forEach(this::hear);
    Map<QueueId, Long> expiring = Expiries.ranges(entry.changes());
    for (QueueGauge gauge : data(machine).takeChangedGauges()) {
      Long added = expiring.get(gauge.queue());
      if (added != null) {
        gauges
            .find(gauge.queue())
            .ifPresent(
                before -> traffic.expired(gauge.queue(), Expiries.inRange(before, added, gauge)));
      }
      if (isDeleted(machine, gauge.queue())) {
        // Without a gauge, receives ask the machine, which refuses them.
        gauges.forget(gauge.queue());
      } else {
        gauges.publish(gauge);
      }
      polls.gaugeChanged(gauge.queue());
      listeners.forEach(listener -> listener.gaugeChanged(gauge));
    }
  }

  private void hear(Change change) {
    switch (change) {
      case Change.MessageStored stored -> bodies.stored(stored);
      case Change.MessageArrived arrived -> bodies.stored(arrived);
      case TopicChange.BodyStored stored -> bodies.stored(stored);
      case TopicChange.NotificationStored stored -> bodies.stored(stored);
      case Change.MessageRemoved removed -> bodies.removed(removed.queue(), removed.number());
      case Change.MessageParked parked -> {
        bodies.removed(parked.queue(), parked.number());
        deadLetters.parked(parked);
      }
      case Change.QueueRemoved removed -> {
        gauges.forget(removed.queue());
        moveTasks.queueRemoved(removed.queue());
        polls.gaugeChanged(removed.queue());
        listeners.forEach(listener -> listener.queueRemoved(removed.queue()));
      }
      case Change.MoveTaskChanged task -> moveTasks.changed(task);
      case Change.MessageHidden hidden -> polls.hidden(hidden.queue());
      case Change.MessagesExpired _, Change.QueuePurged _ -> {}
      case Change.DeduplicationRemembered _, Change.DeduplicationForgotten _ -> {}
      case Change.AttemptRemembered _, Change.QueueInstalled _, Change.ServiceChange _ -> {}
      case TopicChange _, Change.CommonChange _, Change.CatalogueChange _ -> {}
    }
  }

  @Override
  public void count(List<Command> commands, AppliedEntry entry) {
    traffic.applied(commands, entry);
  }

  @Override
  public void clockAdvanced() {
    polls.clockAdvanced();
  }

  @Override
  public void close() {
    moveTasks.close();
    polls.close(RaftFailure.notLeader(null));
  }

  private static boolean isDeleted(ReplicatedMachine machine, QueueId queue) {
    QueueView view = data(machine).queue(queue);
    return view != null && view.settings().isDeleted();
  }

  private static PartitionMachine data(ReplicatedMachine machine) {
    return (PartitionMachine) machine;
  }
}
