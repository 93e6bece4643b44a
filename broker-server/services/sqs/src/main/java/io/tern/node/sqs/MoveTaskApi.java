package io.tern.node.sqs;

import static io.tern.node.api.Replies.invalid;
import static io.tern.node.api.Replies.noResource;
import static io.tern.node.api.Replies.unexpected;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.QueueDirectory;
import io.tern.node.api.Replies;
import io.tern.node.api.TaskHandle;
import io.tern.node.queues.QueueCounts;
import io.tern.node.queues.QueueRouter;
import io.tern.proto.sqs.CancelMessageMoveTaskRequest;
import io.tern.proto.sqs.CancelMessageMoveTaskResult;
import io.tern.proto.sqs.ListMessageMoveTasksRequest;
import io.tern.proto.sqs.ListMessageMoveTasksResult;
import io.tern.proto.sqs.ListMessageMoveTasksResultEntry;
import io.tern.proto.sqs.StartMessageMoveTaskRequest;
import io.tern.proto.sqs.StartMessageMoveTaskResult;
import io.tern.state.Arn;
import io.tern.state.MoveTarget;
import io.tern.state.QueueName;
import io.tern.state.Reply;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import io.tern.state.queue.MoveTask;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** The operations on message move tasks, which take messages out of dead-letter queues. */
final class MoveTaskApi {
  private static final String SOURCE = "SourceArn";
  private static final String DESTINATION = "DestinationArn";

  private final QueueDirectory directory;
  private final MoveTasks tasks;

  MoveTaskApi(QueueRouter queues, QueueDirectory directory) {
    this.directory = directory;
    this.tasks = new MoveTasks(queues);
  }

  void addTo(OperationHandlers table) {
    table.add("StartMessageMoveTask", StartMessageMoveTaskRequest.class, this::start);
    table.add("CancelMessageMoveTask", CancelMessageMoveTaskRequest.class, this::cancel);
    table.add("ListMessageMoveTasks", ListMessageMoveTasksRequest.class, this::list);
  }

  CompletableFuture<StartMessageMoveTaskResult> start(
      Caller caller, StartMessageMoveTaskRequest request) {
    Replies.require(request.getSourceArn(), SOURCE);
    QueueName source = arn(request.getSourceArn(), SOURCE);
    QueueName destination =
        request.getDestinationArn().isEmpty()
            ? null
            : arn(request.getDestinationArn(), DESTINATION);
    int perSecond = 0;
    if (request.hasMaxNumberOfMessagesPerSecond()) {
      perSecond = request.getMaxNumberOfMessagesPerSecond();
      Ranges.check("MaxNumberOfMessagesPerSecond", perSecond, 1, Limits.MOVE_RATE, Ranges.COMPARED);
    }
    int rate = perSecond;
    return resource(caller, source, SOURCE)
        .thenCompose(queue -> {
          if (!directory.mirror().isDeadLetterQueue(queue.name())) {
            throw invalid("Source queue must be configured as a Dead Letter Queue.");
          }
          String taskId = UUID.randomUUID().toString();
          MoveTarget target = destination == null ? null : target(caller, queue, destination);
          return caller
              .bringHome(tasks.start(queue, taskId, target, rate, null))
              .thenApply(reply -> started(caller, queue, reply));
        });
  }

  private static StartMessageMoveTaskResult started(
      Caller caller, QueueDefinition queue, Reply reply) {
    MoveTask task = stands(reply);
    return StartMessageMoveTaskResult.newBuilder()
        .setTaskHandle(handle(caller, queue, task))
        .build();
  }

  /** The destination of a task; the mirror has caught up when it is called. */
  private MoveTarget target(Caller caller, QueueDefinition source, QueueName destination) {
    if (destination.equals(source.name())) {
      throw invalid("Source queue arn and destination queue arn cannot be the same.");
    }
    QueueDefinition queue = find(caller, destination, DESTINATION);
    if (QueueAttributeViews.isFifo(queue) != QueueAttributeViews.isFifo(source)) {
      throw invalid("The source queue and destination queue must be of the same queue type.");
    }
    if (queue.declaredParts() > 1 && QueueAttributeViews.isFifo(queue)) {
      // Only of dead letters the rules know the group, and those go back to their sources.
      throw invalid("A FIFO queue that is spread cannot be the destination.");
    }
    return queue.part(0).target(queue.name());
  }

  CompletableFuture<CancelMessageMoveTaskResult> cancel(
      Caller caller, CancelMessageMoveTaskRequest request) {
    Replies.require(request.getTaskHandle(), "TaskHandle");
    TaskHandle handle = TaskHandle.parse(request.getTaskHandle());
    QueueName source = Arn.queue(handle.sourceArn()).orElseThrow(TaskHandle::invalid);
    return resource(caller, source, SOURCE)
        .thenCompose(queue -> caller.bringHome(tasks.cancel(queue, handle.taskId())))
        .thenApply(reply ->
            CancelMessageMoveTaskResult.newBuilder()
                .setApproximateNumberOfMessagesMoved(stands(reply).moved())
                .build());
  }

  CompletableFuture<ListMessageMoveTasksResult> list(
      Caller caller, ListMessageMoveTasksRequest request) {
    Replies.require(request.getSourceArn(), SOURCE);
    QueueName source = arn(request.getSourceArn(), SOURCE);
    int most = request.hasMaxResults() ? request.getMaxResults() : 1;
    Ranges.check("MaxResults", most, 1, Limits.MOVE_TASKS, Ranges.COMPARED);
    return resource(caller, source, SOURCE)
        .thenCompose(queue ->
            caller
                .bringHome(tasks.inspect(queue))
                .thenApply(counts ->
                    listed(caller, queue, counts.orElseThrow(() -> noResource(SOURCE)), most)));
  }

  private static ListMessageMoveTasksResult listed(
      Caller caller, QueueDefinition queue, QueueCounts counts, int most) {
    ListMessageMoveTasksResult.Builder result = ListMessageMoveTasksResult.newBuilder();
    for (MoveTask task : counts.tasks()) {
      if (result.getResultsCount() == most) {
        break;
      }
      result.addResults(entry(caller, queue, task));
    }
    return result.build();
  }

  private static ListMessageMoveTasksResultEntry entry(
      Caller caller, QueueDefinition queue, MoveTask task) {
    ListMessageMoveTasksResultEntry.Builder entry =
        ListMessageMoveTasksResultEntry.newBuilder()
            .setStatus(task.status().name())
            .setSourceArn(QueueDirectory.arn(caller, queue.name()))
            .setApproximateNumberOfMessagesMoved(task.moved())
            .setApproximateNumberOfMessagesToMove(task.toMove())
            .setStartedTimestamp(task.startedMillis());
    if (task.isRunning()) {
      entry.setTaskHandle(handle(caller, queue, task));
    }
    if (task.destination() != null) {
      entry.setDestinationArn(QueueDirectory.arn(caller, task.destination().name()));
    }
    if (task.perSecond() > 0) {
      entry.setMaxNumberOfMessagesPerSecond(task.perSecond());
    }
    if (!task.failureReason().isEmpty()) {
      entry.setFailureReason(task.failureReason());
    }
    return entry.build();
  }

  static String handle(Caller caller, QueueDefinition queue, MoveTask task) {
    return new TaskHandle(task.taskId(), QueueDirectory.arn(caller, queue.name())).text();
  }

  /** The queue that an ARN names, with everything acknowledged before now. */
  private CompletableFuture<QueueDefinition> resource(
      Caller caller, QueueName arn, String parameter) {
    return directory.upToDate(caller).thenApply(done -> find(caller, arn, parameter));
  }

  private QueueDefinition find(Caller caller, QueueName name, String parameter) {
    return directory
        .mirror()
        .find(name)
        .filter(queue -> QueueDirectory.isInRegion(caller, queue))
        .orElseThrow(() -> noResource(parameter));
  }

  static MoveTask stands(Reply reply) {
    return switch (reply) {
      case Reply.MoveTaskStands stands -> stands.task();
      case Reply.Rejected rejected when rejected.code() == ErrorCode.QUEUE_DOES_NOT_EXIST ->
          throw noResource(SOURCE);
      default -> throw unexpected(reply);
    };
  }

  private static QueueName arn(String text, String parameter) {
    return Arn.queue(text)
        .orElseThrow(() ->
            invalid(
                "You must use this format to specify the "
                    + parameter
                    + ": arn:<partition>:<service>:<region>:<account-id>:<resource-id>"));
  }
}
