package io.tern.node.queues;

import io.tern.disk.PeekedRows;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.WallClock;
import io.tern.node.partition.PartitionRouter;
import io.tern.proto.peer.BrowseAnswer;
import io.tern.proto.peer.BrowseCall;
import io.tern.state.Command;
import io.tern.state.Command.QueueCommand;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.QueuePart;
import io.tern.state.limits.ErrorCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/**
 * The way of the API to the parts of a queue: whoever sends, receives or counts here need not know
 * over how many partitions the queue is spread. Futures complete like those of {@link
 * PartitionRouter}.
 */
public final class QueueRouter {
  /**
   * For the handle of a part that was made after the backup that this cluster was restored from.
   */
  private static final Reply UNKNOWN_PART =
      new Reply.Rejected(ErrorCode.RECEIPT_HANDLE_IS_INVALID, "");

  private final PartitionRouter router;
  private final CatalogueMirror mirror;
  private final Supplier<CompletableFuture<Void>> upToDate;
  private final QueueReceives receives;
  private final Recorder recorder;
  private final PartRotation turns = new PartRotation();

  /**
   * @param upToDate ends when the mirror has everything that was acknowledged before
   */
  public QueueRouter(
      PartitionRouter router,
      CatalogueMirror mirror,
      Supplier<CompletableFuture<Void>> upToDate,
      ScheduledExecutorService timer,
      Recorder recorder) {
    this.recorder = recorder;
    this.router = router;
    this.mirror = mirror;
    this.upToDate = upToDate;
    this.receives = new QueueReceives(router, mirror, timer);
  }

  /**
   * The part for the messages of one call to a standard queue: each open one in its turn. A queue
   * that its owner has spread prefers a part that this node leads; a widened one cannot, because it
   * would then stay in its saturated partition.
   */
  public QueuePart partInTurn(QueueDefinition queue) {
    List<QueuePart> open = mirror.newest(queue).openParts();
    int first = open.size() == 1 ? 0 : turns.next(open.size());
    for (int i = 0; i < open.size() && queue.declaredParts() > 1; i++) {
      QueuePart part = open.get((first + i) % open.size());
      if (router.term(part.partition()).isPresent()) {
        return part;
      }
    }
    return open.get(first);
  }

  /** Gives one part its command. */
  public CompletableFuture<Reply> send(QueueDefinition queue, QueueCommand command) {
    return knows(queue, command)
        ? router.send(partition(queue, command), command)
        : execute(queue, List.of(command)).thenApply(List::getFirst);
  }

  /**
   * Gives each part its commands, in their order and in one entry if they fit; a reply for each
   * command. Fails when any part does, though others may have done theirs.
   */
  public CompletableFuture<List<Reply>> execute(
      QueueDefinition queue, List<? extends QueueCommand> commands) {
    if (knows(queue, commands)) {
      return atParts(queue, commands);
    }
    QueueDefinition newest = mirror.newest(queue);
    // A receipt handle may come from a node whose mirror is ahead.
    return knows(newest, commands)
        ? atParts(newest, commands)
        : upToDate.get().thenCompose(_ -> atParts(mirror.newest(queue), commands));
  }

  private CompletableFuture<List<Reply>> atParts(
      QueueDefinition queue, List<? extends QueueCommand> commands) {
    Reply[] replies = new Reply[commands.size()];
    Map<PartitionId, List<Integer>> places = new LinkedHashMap<>();
    for (int place = 0; place < commands.size(); place++) {
      QueueCommand command = commands.get(place);
      if (knows(queue, command)) {
        places.computeIfAbsent(partition(queue, command), _ -> new ArrayList<>()).add(place);
      } else {
        replies[place] = UNKNOWN_PART;
      }
    }
    if (places.size() == 1 && knows(queue, commands)) {
      return router.execute(places.keySet().iterator().next(), List.copyOf(commands));
    }
    List<CompletableFuture<?>> all = new ArrayList<>();
    places.forEach((partition, own) -> {
      List<Command> some = own.stream().<Command>map(commands::get).toList();
      all.add(
          router
              .execute(partition, some)
              .thenAccept(told -> {
                for (int i = 0; i < own.size(); i++) {
                  replies[own.get(i)] = told.get(i);
                }
              }));
    });
    return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> Arrays.asList(replies));
  }

  /** Receives from any part, waiting if the request says so; cancelling ends the wait. */
  public CompletableFuture<ReceivedMessages> receive(
      QueueDefinition queue, ReceiveRequest request) {
    return receives.receive(queue, request);
  }

  /**
   * Has that receive answered soon, with what there is. Cancelling it would give back messages that
   * are already on their way, which uses up one of their receives.
   */
  public void endWait(QueueDefinition queue, CompletableFuture<ReceivedMessages> receive) {
    receives.endWait(queue, receive);
  }

  /** Makes messages visible again that were received for somebody who does not get them. */
  public void giveBack(QueueDefinition queue, ReceivedMessages.Messages messages) {
    var _ = execute(queue, messages.givenBack());
  }

  /** Counts of all active parts together; empty when a partition does not hold its part. */
  public CompletableFuture<Optional<QueueCounts>> inspect(QueueDefinition queue) {
    return mirror.newest(queue).activeParts().stream()
        .map(this::inspect)
        .reduce((sum, next) ->
            sum.thenCombine(next, (one, other) -> one.flatMap(counts -> other.map(counts::plus))))
        .orElseThrow();
  }

  /** Empty when the partition does not hold the part. */
  public CompletableFuture<Optional<QueueCounts>> inspect(QueuePart part) {
    return router.ask(part.partition(), QueueCalls.INSPECT, part.queue());
  }

  /** Shows messages as they lie at the leaders of these parts, by the time they were sent. */
  public CompletableFuture<PeekedMessages> peek(List<QueuePart> parts, PeekedRows.Look look) {
    return parts.stream()
        .map(part -> router.ask(part.partition(), QueueCalls.PEEK, look.in(part.queue())))
        .reduce((all, next) ->
            all.thenCombine(
                next, (one, other) -> one.with(other, look.newestFirst(), look.messages())))
        .orElseThrow();
  }

  /** Searches one part at its leader; cancelling ends the search. */
  public CompletableFuture<BrowseAnswer> browse(QueuePart part, BrowseCall.Builder call) {
    return router.ask(
        part.partition(), QueueCalls.BROWSE, call.setQueue(part.queue().number()).build());
  }

  /**
   * Purges all parts; the refusal of one stands when none was purged. A part that refuses while
   * others do not was purged by a call that reached only some: its messages go now.
   */
  public CompletableFuture<Reply> purge(QueueDefinition queue, long minimumIntervalMillis) {
    return execute(queue, purges(queue, minimumIntervalMillis))
        .thenCompose(replies -> {
          Optional<Reply> refusal =
              replies.stream().filter(reply -> !(reply instanceof Reply.Done)).findFirst();
          boolean some = replies.stream().anyMatch(reply -> reply instanceof Reply.Done);
          return refusal.isPresent() && some
              ? execute(queue, purges(queue, 0)).thenApply(List::getFirst)
              : CompletableFuture.completedFuture(refusal.orElse(replies.getFirst()));
        });
  }

  private static List<Command.PurgeQueue> purges(QueueDefinition queue, long intervalMillis) {
    return queue.allParts().stream()
        .map(part -> new Command.PurgeQueue(part.queue(), intervalMillis))
        .toList();
  }

  /** Ends held polls early with nothing: the node is about to stop, or to be reset. */
  public void answerPolls() {
    receives.spread().answer(_ -> true);
  }

  /** Where consumers report what they do with messages. */
  public Recorder recorder() {
    return recorder;
  }

  public WallClock clock() {
    return router.clock();
  }

  PartitionRouter partitions() {
    return router;
  }

  int parkedPolls() {
    return receives.spread().parkedPolls();
  }

  /** The part that messages were received from. */
  QueuePart part(QueueDefinition queue, ReceivedMessages.Messages received) {
    return mirror.newest(queue).part(received.part().partIndex());
  }

  private static boolean knows(QueueDefinition queue, List<? extends QueueCommand> commands) {
    return commands.stream().allMatch(command -> knows(queue, command));
  }

  private static boolean knows(QueueDefinition queue, QueueCommand command) {
    return command.queue().partIndex() < queue.partitions().size();
  }

  private static PartitionId partition(QueueDefinition queue, QueueCommand command) {
    return queue.part(command.queue().partIndex()).partition();
  }
}
