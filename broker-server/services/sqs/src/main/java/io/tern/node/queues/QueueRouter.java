package io.tern.node.queues;

import io.tern.disk.PeekedRows;
import io.tern.node.partition.PartitionRouter;
import io.tern.proto.peer.BrowseAnswer;
import io.tern.proto.peer.BrowseCall;
import io.tern.state.Command;
import io.tern.state.Command.QueueCommand;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.Reply;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.QueuePart;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;

/**
 * The way of the API to the parts of a queue: whoever sends, receives or counts here need not know
 * over how many partitions the queue is spread. Futures complete like those of {@link
 * PartitionRouter}.
 */
public final class QueueRouter {
  private final PartitionRouter router;
  private final RoutedLeaders leaders;
  private final SpreadPolls polls;
  private final Recorder recorder;
  private final PartRotation turns = new PartRotation();

  public QueueRouter(PartitionRouter router, ScheduledExecutorService timer) {
    this(router, timer, Recorder.OFF);
  }

  public QueueRouter(PartitionRouter router, ScheduledExecutorService timer, Recorder recorder) {
    this.recorder = recorder;
    this.router = router;
    this.leaders = new RoutedLeaders(router);
    this.polls = new SpreadPolls(leaders, timer, router.clock());
  }

  /**
   * The part for the messages of one call to a standard queue: one that this node leads, if there
   * is any, else each in its turn.
   */
  public QueuePart partInTurn(QueueDefinition queue) {
    int parts = queue.parts();
    int first = parts == 1 ? 0 : turns.next(parts);
    for (int i = 0; i < parts && parts > 1; i++) {
      QueuePart part = queue.part((first + i) % parts);
      if (router.term(part.partition()).isPresent()) {
        return part;
      }
    }
    return queue.part(first);
  }

  /** Gives one part its command. */
  public CompletableFuture<Reply> send(QueueDefinition queue, QueueCommand command) {
    return router.send(partition(queue, command), command);
  }

  /**
   * Gives each part its commands, in their order and in one entry if they fit; a reply for each
   * command. Fails when any part does, though others may have done theirs.
   */
  public CompletableFuture<List<Reply>> execute(
      QueueDefinition queue, List<? extends QueueCommand> commands) {
    Map<PartitionId, List<Integer>> places = new LinkedHashMap<>();
    for (int place = 0; place < commands.size(); place++) {
      places
          .computeIfAbsent(partition(queue, commands.get(place)), _ -> new ArrayList<>())
          .add(place);
    }
    if (places.size() == 1) {
      return router.execute(places.keySet().iterator().next(), List.copyOf(commands));
    }
    Reply[] replies = new Reply[commands.size()];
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
    return queue.parts() == 1
        ? leaders.receive(queue.partition(), request)
        : polls.receive(queue, request);
  }

  /** Makes messages visible again that were received for somebody who does not get them. */
  public void giveBack(QueueDefinition queue, ReceivedMessages.Messages messages) {
    var _ = execute(queue, messages.givenBack());
  }

  /** Counts of all parts together; empty when a partition does not hold its part. */
  public CompletableFuture<Optional<QueueCounts>> inspect(QueueDefinition queue) {
    CompletableFuture<Optional<QueueCounts>> sum =
        router.ask(queue.partition(), QueueCalls.INSPECT, queue.queue());
    for (int index = 1; index < queue.parts(); index++) {
      QueuePart part = queue.part(index);
      sum =
          sum.thenCombine(
              router.ask(part.partition(), QueueCalls.INSPECT, part.queue()),
              (one, other) -> one.flatMap(counts -> other.map(counts::plus)));
    }
    return sum;
  }

  /** Shows messages as they lie at the leaders of all parts, by the time they were sent. */
  public CompletableFuture<PeekedMessages> peek(QueueDefinition queue, PeekedRows.Look look) {
    CompletableFuture<PeekedMessages> all = router.ask(queue.partition(), QueueCalls.PEEK, look);
    for (int index = 1; index < queue.parts(); index++) {
      QueuePart part = queue.part(index);
      all =
          all.thenCombine(
              router.ask(part.partition(), QueueCalls.PEEK, look.in(part.queue())),
              (one, other) -> one.with(other, look.newestFirst(), look.messages()));
    }
    return all;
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
    return IntStream.range(0, queue.parts())
        .mapToObj(index -> new Command.PurgeQueue(queue.queue().part(index), intervalMillis))
        .toList();
  }

  /** Ends held polls early with nothing: the node is about to stop, or to be reset. */
  public void answerPolls() {
    polls.answerAll();
  }

  /** Where consumers report what they do with messages. */
  public Recorder recorder() {
    return recorder;
  }

  PartitionRouter partitions() {
    return router;
  }

  int parkedPolls() {
    return polls.parkedPolls();
  }

  private static PartitionId partition(QueueDefinition queue, QueueCommand command) {
    return queue.part(command.queue().partIndex()).partition();
  }

  /** The leaders as {@link SpreadPolls} needs them. */
  private record RoutedLeaders(PartitionRouter router) implements SpreadPolls.Leaders {
    @Override
    public CompletableFuture<ReceivedMessages> receive(
        PartitionId partition, ReceiveRequest request) {
      return router.poll(
          partition,
          QueueCalls.RECEIVE,
          request,
          unclaimed -> {
            // A client with an attempt id will ask for the same messages again.
            if (unclaimed instanceof ReceivedMessages.Messages taken
                && !taken.messages().isEmpty()
                && request.attemptId().isEmpty()) {
              giveBack(partition, taken);
            }
          });
    }

    @Override
    public CompletableFuture<Boolean> look(PartitionId partition, QueueId queue, long waitMillis) {
      return router.ask(partition, QueueCalls.LOOK, ReceiveRequest.look(queue, waitMillis));
    }

    @Override
    public void giveBack(PartitionId partition, ReceivedMessages.Messages messages) {
      var _ = router.execute(partition, List.copyOf(messages.givenBack()));
    }
  }
}
