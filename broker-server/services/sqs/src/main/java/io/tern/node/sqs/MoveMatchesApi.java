package io.tern.node.sqs;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.QueueDirectory;
import io.tern.node.api.Replies;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.RandomIds;
import io.tern.proto.console.ListMovesRequest;
import io.tern.proto.console.ListMovesResult;
import io.tern.proto.console.MoveMatchesRequest;
import io.tern.proto.console.MoveMatchesResult;
import io.tern.proto.console.MoveProgress;
import io.tern.proto.content.MessageContent;
import io.tern.protocols.MessageSearch;
import io.tern.state.FeatureLevel;
import io.tern.state.MoveTarget;
import io.tern.state.QueueName;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.Limits;
import io.tern.state.queue.MoveFilter;
import io.tern.state.queue.MoveTask;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Starts the move tasks that have a filter, and shows the progress of all. */
record MoveMatchesApi(
    MoveTasks tasks, QueueDirectory directory, RequestAuthorizer authorizer, TakeOutApi takeOuts) {

  void addTo(OperationHandlers table) {
    table.add("MoveMatches", MoveMatchesRequest.class, this::start);
    table.add("ListMoves", ListMovesRequest.class, this::list);
  }

  private CompletableFuture<MoveMatchesResult> start(Caller caller, MoveMatchesRequest request) {
    QueueName name = directory.named(caller, request.getQueueUrl());
    Replies.require(request.getTo(), "To");
    var _ = new MessageSearch(request.getWhere());
    if (request.getTo().equals(TakeOutApi.NOWHERE) && request.getWhere().isBlank()) {
      throw Replies.invalid("Deleting needs a search. To delete all messages, purge the queue.");
    }
    Ranges.check("PerSecond", request.getPerSecond(), 0, Limits.MOVE_RATE, Ranges.BETWEEN);
    return directory
        .fresh(caller, name)
        .thenCompose(queue -> {
          Replies.requireLevel(directory.mirror(), FeatureLevel.QUEUE_CONTROLS);
          if (request.getTo().equals(TakeOutApi.SOURCE)) {
            checkSources(caller, queue);
          }
          QueueDefinition to = takeOuts.destination(caller, queue, request.getTo());
          MoveTarget target = to == null ? null : to.part(0).target(to.name());
          return caller
              .bringHome(
                  tasks.start(
                      queue,
                      RandomIds.next().toString(),
                      target,
                      request.getPerSecond(),
                      filter(request, to)))
              .thenApply(reply -> MoveTaskApi.handle(caller, queue, MoveTaskApi.stands(reply)));
        })
        .thenApply(handle -> MoveMatchesResult.newBuilder().setTaskHandle(handle).build());
  }

  /** As StartMessageMoveTask does, because nobody asks the caller again for each message. */
  private void checkSources(Caller caller, QueueDefinition queue) {
    CatalogueMirror mirror = directory.mirror();
    List<QueueName> sources = mirror.deadLetterSources(queue.name(), "", mirror.queues());
    if (sources.isEmpty()) {
      throw Replies.invalid("No queue has this one as its dead-letter queue. Name a destination.");
    }
    sources.stream()
        .flatMap(source -> mirror.find(source).stream())
        .forEach(source -> authorizer.checkQueue(TakeOutApi.SEND, caller, source));
  }

  /** A search often names a customer, so it is encrypted like a message. */
  private MoveFilter filter(MoveMatchesRequest request, @Nullable QueueDefinition to) {
    MessageContent search =
        MessageContent.newBuilder().setIdLow(1).setBodyUtf8(request.getWhereBytes()).build();
    return new MoveFilter(
        directory.keyring().messages().seal(search),
        request.getTo().equals(TakeOutApi.NOWHERE),
        request.getInFlight(),
        to != null && directory.mirror().isDeadLetterQueue(to.name()),
        0,
        0,
        0);
  }

  private CompletableFuture<ListMovesResult> list(Caller caller, ListMovesRequest request) {
    return directory
        .fresh(caller, directory.named(caller, request.getQueueUrl()))
        .thenCompose(queue ->
            caller
                .bringHome(tasks.inspect(queue))
                .thenApply(counts ->
                    counts.stream()
                        .flatMap(each -> each.tasks().stream())
                        .limit(Limits.MOVE_TASKS)
                        .map(task ->
                            progress(task)
                                .setTaskHandle(MoveTaskApi.handle(caller, queue, task))
                                .build())
                        .toList()))
        .thenApply(moves -> ListMovesResult.newBuilder().addAllMoves(moves).build());
  }

  private static MoveProgress.Builder progress(MoveTask task) {
    MoveProgress.Builder progress =
        MoveProgress.newBuilder()
            .setStatus(task.status().name())
            .setFailure(task.failureReason())
            .setStartedMillis(task.startedMillis())
            .setTotal(task.toMove())
            .setLookedAt(task.moved())
            .setMoved(task.moved());
    if (task.destination() != null) {
      progress.setDestination(task.destination().name().name());
    }
    MoveFilter filter = task.filter();
    return filter == null
        ? progress
        : progress
            .setFiltered(true)
            .setDeletes(filter.deletes())
            .setSkipped(filter.skipped())
            .setLookedAt(
                task.status() == MoveTask.Status.COMPLETED
                    ? task.toMove()
                    : Math.min(filter.lookedAt(), task.toMove()));
  }
}
