package io.tern.node.sqs;

import com.google.protobuf.Message;
import io.tern.node.access.AccessRequest;
import io.tern.node.api.Caller;
import io.tern.node.api.CatalogueEdits;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.Pauses;
import io.tern.node.api.QueueDirectory;
import io.tern.node.api.Replies;
import io.tern.node.api.RequestAuthorizer;
import io.tern.proto.console.ConsoleGrpc;
import io.tern.proto.console.EraseQueueRequest;
import io.tern.proto.console.EraseQueueResult;
import io.tern.proto.console.KeptQueue;
import io.tern.proto.console.ListDeletedQueuesRequest;
import io.tern.proto.console.ListDeletedQueuesResult;
import io.tern.proto.console.MoveMatchesRequest;
import io.tern.proto.console.PauseQueueRequest;
import io.tern.proto.console.PauseResult;
import io.tern.proto.console.TakeOutRequest;
import io.tern.proto.console.UndeleteQueueRequest;
import io.tern.proto.console.UndeleteQueueResult;
import io.tern.proto.sqs.SqsProto;
import io.tern.protocols.Needs;
import io.tern.protocols.TernException;
import io.tern.state.ControlCommand;
import io.tern.state.FeatureLevel;
import io.tern.state.QueueName;
import io.tern.state.catalogue.DeletedQueue;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.QueueAttributes;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Pauses queues, and brings back or erases the deleted ones. */
record ControlApi(
    QueueDirectory directory, CatalogueEdits catalogue, RequestAuthorizer authorizer) {
  private static final Needs UNDELETE = Needs.of(ConsoleGrpc.getUndeleteQueueMethod());
  private static final Needs ERASE = Needs.of(ConsoleGrpc.getEraseQueueMethod());
  private static final Needs READ = Needs.of(ConsoleGrpc.getBrowseMessagesMethod());

  /** Without the rights for tags and a dead-letter queue, which the queue already has. */
  private static final Needs CREATE =
      new Needs(
          Needs.of(
                  SqsProto.getDescriptor().getServices().getFirst().findMethodByName("CreateQueue"))
              .rights()
              .subList(0, 1),
          /* isFree= */ false);

  void addTo(OperationHandlers table) {
    table.add("PauseQueue", PauseQueueRequest.class, this::pause);
    table.add("ListDeletedQueues", ListDeletedQueuesRequest.class, (caller, _) -> list(caller));
    table.add("UndeleteQueue", UndeleteQueueRequest.class, this::undelete);
    table.add("EraseQueue", EraseQueueRequest.class, this::erase);
  }

  /** The search of a move is left out, because it may name a person. */
  static Map<String, String> auditFields(Message request) {
    return switch (request) {
      case PauseQueueRequest pause -> Pauses.auditFields(pause.getPaused(), pause.getSeconds());
      case UndeleteQueueRequest undelete when !undelete.getNewName().isEmpty() ->
          Map.of("as", undelete.getNewName());
      case MoveMatchesRequest move -> Map.of("to", move.getTo());
      case TakeOutRequest takeOut -> Map.of("to", takeOut.getTo());
      default -> PlacementApi.auditFields(request);
    };
  }

  private CompletableFuture<PauseResult> pause(Caller caller, PauseQueueRequest request) {
    QueueName name = directory.named(caller, request.getQueueUrl());
    long millis = Pauses.millis(request.getPaused(), request.getSeconds());
    return directory
        .fresh(caller, name)
        .thenCompose(before ->
            run(caller, new ControlCommand.PauseQueue(before.queue(), millis))
                .thenApply(_ ->
                    Pauses.result(
                        before.pausedUntilMillis(),
                        directory.mirror().newest(before).pausedUntilMillis())));
  }

  /** Ends when the partitions and this node's mirror have the change. */
  private CompletableFuture<Void> run(Caller caller, ControlCommand command) {
    Replies.requireLevel(directory.mirror(), FeatureLevel.QUEUE_CONTROLS);
    return catalogue.run(caller, command).thenCompose(_ -> directory.upToDate(caller));
  }

  /** The latest deletion first. */
  private CompletableFuture<List<DeletedQueue>> deleted(Caller caller) {
    return directory
        .upToDate(caller)
        .thenApply(_ ->
            directory
                .mirror()
                .stoppedQueues()
                .deleted()
                .filter(each -> each.definition().name().account().equals(caller.account()))
                .filter(each -> QueueDirectory.isInRegion(caller, each.definition()))
                .sorted(Comparator.comparingLong(DeletedQueue::deletedMillis).reversed())
                .toList());
  }

  private CompletableFuture<ListDeletedQueuesResult> list(Caller caller) {
    return deleted(caller)
        .thenApply(all ->
            ListDeletedQueuesResult.newBuilder()
                .addAllQueues(all.stream().map(each -> shown(caller, each)).toList())
                .build());
  }

  /** Like the other counts of a queue, that of its messages needs sqs:GetQueueAttributes. */
  private KeptQueue shown(Caller caller, DeletedQueue queue) {
    boolean seesCount =
        authorizer.allows(
            caller, AccessRequest.of("sqs:GetQueueAttributes", caller.region(), asItWas(queue)));
    return KeptQueue.newBuilder()
        .setName(queue.name())
        .setId(queue.definition().queue().number())
        .setMessages(seesCount ? queue.messages() : 0)
        .setDeletedMillis(queue.deletedMillis())
        .setKeptUntilMillis(directory.mirror().stoppedQueues().keptUntilMillis(queue))
        .build();
  }

  private static QueueDefinition asItWas(DeletedQueue queue) {
    return queue.restored(queue.name(), queue.deletedMillis());
  }

  /** The permission is checked again, now with the deleted queue's own policy and tags. */
  private CompletableFuture<DeletedQueue> find(Caller caller, Needs needs, String name, long id) {
    Replies.require(name, "QueueName");
    return deleted(caller)
        .thenApply(all -> {
          List<DeletedQueue> found =
              all.stream()
                  .filter(each -> each.name().equals(name))
                  .filter(each -> id == 0 || each.definition().queue().number() == id)
                  .toList();
          if (found.isEmpty()) {
            throw new TernException(
                ErrorCode.QUEUE_DOES_NOT_EXIST,
                "No such deleted queue is kept. A queue is kept for a day, and only if it had messages."
                    + " It is erased earlier if its account is full or space is short.");
          }
          if (found.size() > 1) {
            throw Replies.invalid("Several deleted queues have this name. Give the ID of one.");
          }
          authorizer.checkQueue(needs, caller, asItWas(found.getFirst()));
          return found.getFirst();
        });
  }

  private CompletableFuture<UndeleteQueueResult> undelete(
      Caller caller, UndeleteQueueRequest request) {
    String name = request.getNewName().isEmpty() ? request.getQueueName() : request.getNewName();
    return find(caller, UNDELETE, request.getQueueName(), request.getId())
        .thenCompose(kept -> {
          QueueNames.check(name, kept.definition().attributes());
          QueueDefinition restored = kept.restored(name, 0);
          if (!name.equals(kept.name())) {
            // Otherwise anybody could read the messages under a name that is theirs.
            authorizer.checkQueue(READ, caller, asItWas(kept));
            // As for any new queue, its own policy has no say in this.
            SortedMap<String, String> attributes = new TreeMap<>(restored.attributes());
            attributes.remove(QueueAttributes.POLICY);
            authorizer.checkQueue(CREATE, caller, restored.with(attributes, restored.tags(), 0));
          }
          UndeleteQueueResult.Builder result =
              UndeleteQueueResult.newBuilder()
                  .setQueueUrl(directory.url(caller, restored.name()))
                  .setQueue(shown(caller, kept));
          Pauses.until(directory.mirror().stoppedQueues().pausedUntilMillis(restored))
              .ifPresent(result::setPause);
          return run(caller, new ControlCommand.UndeleteQueue(restored.queue(), name))
              .thenApply(_ -> result.build());
        });
  }

  private CompletableFuture<EraseQueueResult> erase(Caller caller, EraseQueueRequest request) {
    return find(caller, ERASE, request.getQueueName(), request.getId())
        .thenCompose(kept ->
            run(caller, new ControlCommand.EraseQueue(kept.definition().queue()))
                .thenApply(
                    _ -> EraseQueueResult.newBuilder().setQueue(shown(caller, kept)).build()));
  }
}
