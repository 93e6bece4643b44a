package io.tern.node.sqs;

import static io.tern.node.api.Replies.invalid;

import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.QueueDirectory;
import io.tern.node.api.Replies;
import io.tern.node.cluster.QueueMover;
import io.tern.node.partition.CommandSender;
import io.tern.node.queues.QueueRouter;
import io.tern.proto.console.GetQueuePlacementRequest;
import io.tern.proto.console.GetQueuePlacementResult;
import io.tern.proto.console.PinQueueRequest;
import io.tern.proto.console.PinQueueResult;
import io.tern.proto.console.PlaceQueueRequest;
import io.tern.proto.console.PlaceQueueResult;
import io.tern.proto.console.PlacedPart;
import io.tern.protocols.TernException;
import io.tern.state.FeatureLevel;
import io.tern.state.LayoutCommand.MoveQueue;
import io.tern.state.LayoutCommand.PinQueue;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.Reply;
import io.tern.state.catalogue.PartState;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.QueuePart;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.limits.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Shows in which partitions a queue is, and lets operators move and pin it. */
record PlacementApi(CommandSender sender, QueueRouter queues, QueueDirectory directory) {

  private static final String REASON = "placed by an operator";

  void addTo(OperationHandlers table) {
    table.add("GetQueuePlacement", GetQueuePlacementRequest.class, this::describe);
    table.add("PlaceQueue", PlaceQueueRequest.class, this::place);
    table.add("PinQueue", PinQueueRequest.class, this::pin);
  }

  static Map<String, String> auditFields(Message request) {
    return switch (request) {
      case PlaceQueueRequest place ->
          Map.of(
              "partitions",
              place.getPartitionsList().stream()
                  .limit(ClusterLimits.QUEUE_PARTITIONS)
                  .map(String::valueOf)
                  .collect(Collectors.joining(",")));
      case PinQueueRequest pin -> Map.of("pinned", Boolean.toString(pin.getPinned()));
      default -> Map.of();
    };
  }

  private CompletableFuture<GetQueuePlacementResult> describe(
      Caller caller, GetQueuePlacementRequest request) {
    return directory
        .recent(caller, directory.named(caller, request.getQueueUrl()))
        .thenCompose(queue -> caller.bringHome(placement(queue)));
  }

  private CompletableFuture<GetQueuePlacementResult> placement(QueueDefinition queue) {
    List<CompletableFuture<PlacedPart>> parts =
        queue.allParts().stream().map(part -> counted(part, queue.state(part))).toList();
    return CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new))
        .thenApply(_ ->
            GetQueuePlacementResult.newBuilder()
                .addAllParts(parts.stream().map(CompletableFuture::resultNow).toList())
                .setPinned(queue.layout().isPinned())
                .setMovedMillis(queue.layout().movedMillis())
                .setMoveReason(queue.layout().reason())
                .build());
  }

  /** Never fails, because the placement matters most when a partition has no leader. */
  private CompletableFuture<PlacedPart> counted(QueuePart part, PartState state) {
    PlacedPart.Builder placed =
        PlacedPart.newBuilder()
            .setPartition(part.partition().number())
            .setState(
                switch (state) {
                  case OPEN -> PlacedPart.State.OPEN;
                  case CLOSED -> PlacedPart.State.CLOSED;
                  case IDLE -> PlacedPart.State.IDLE;
                });
    if (state == PartState.IDLE) {
      return CompletableFuture.completedFuture(placed.build());
    }
    return queues
        .inspect(part)
        .exceptionally(_ -> Optional.empty())
        .completeOnTimeout(
            Optional.empty(), ClusterLimits.NODE_SILENCE_MILLIS, TimeUnit.MILLISECONDS)
        .thenApply(answer -> {
          answer.ifPresent(counts ->
              placed
                  .setVisible(counts.visible())
                  .setInFlight(counts.inFlight())
                  .setDelayed(counts.delayed()));
          return placed.setUnknown(answer.isEmpty()).build();
        });
  }

  private CompletableFuture<PlaceQueueResult> place(Caller caller, PlaceQueueRequest request) {
    List<Integer> numbers = request.getPartitionsList();
    if (numbers.isEmpty() || numbers.size() > ClusterLimits.QUEUE_PARTITIONS) {
      throw invalid("Give from 1 to " + ClusterLimits.QUEUE_PARTITIONS + " partitions.");
    }
    if (numbers.stream().filter(number -> number > 0).distinct().count() < numbers.size()) {
      throw invalid("Data partitions begin at 1, and each may be named only once.");
    }
    List<PartitionId> partitions = numbers.stream().map(PartitionId::new).toList();
    return change(
            caller,
            request.getQueueUrl(),
            queue ->
                new QueueMover(sender)
                    .move(new MoveQueue(queue, partitions, REASON, /* isByOperator= */ true)))
        .thenApply(_ -> PlaceQueueResult.getDefaultInstance());
  }

  private CompletableFuture<PinQueueResult> pin(Caller caller, PinQueueRequest request) {
    return change(
            caller,
            request.getQueueUrl(),
            queue -> sender.send(PartitionId.CATALOGUE, new PinQueue(queue, request.getPinned())))
        .thenApply(_ -> PinQueueResult.getDefaultInstance());
  }

  /** Ends when this node's mirror has the change, so that the caller's next send follows it. */
  private CompletableFuture<Void> change(
      Caller caller, String queueUrl, Function<QueueId, CompletableFuture<Reply>> proposal) {
    return directory
        .fresh(caller, directory.named(caller, queueUrl))
        .thenCompose(queue -> {
          if (!FeatureLevel.MOVING_QUEUES.in(directory.mirror().cluster().logic())) {
            throw new TernException(
                ErrorCode.SERVICE_UNAVAILABLE,
                "Queues cannot be moved or pinned until the cluster's upgrade is finalized.");
          }
          return caller.bringHome(proposal.apply(queue.queue()));
        })
        .thenCompose(reply ->
            reply instanceof Reply.Done
                ? directory.upToDate(caller)
                : CompletableFuture.failedFuture(Replies.unexpected(reply)));
  }
}
