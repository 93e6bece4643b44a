package io.tern.node.kinesis;

import io.tern.node.api.Caller;
import io.tern.node.api.EventSource;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.config.HeapBudget;
import io.tern.node.streams.FanOutLimits;
import io.tern.node.streams.KinesisError;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.Streams;
import io.tern.proto.kinesis.KinesisGrpc;
import io.tern.proto.kinesis.SubscribeToShardRequest;
import io.tern.proto.streams.ShardDefinition;
import io.tern.protocols.Needs;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** SubscribeToShard, and the subscriptions that this node serves. */
final class FanOutApi {
  private static final Needs NEEDS = Needs.of(KinesisGrpc.getSubscribeToShardMethod());

  private final Streams streams;
  private final StartingPositions positions;
  private final long mostSubscriptions =
      HeapBudget.ofThisNode().heapBytes() / FanOutLimits.HEAP_BYTES_PER_SUBSCRIPTION;
  private final Set<ShardSubscription> open = new HashSet<>();
  private boolean isStopping;

  FanOutApi(Streams streams) {
    this.streams = streams;
    this.positions = new StartingPositions(streams.reader(), streams.node().clock());
  }

  void addTo(OperationHandlers handlers, RequestAuthorizer authorizer) {
    handlers.addStreaming(
        "SubscribeToShard",
        SubscribeToShardRequest.class,
        (caller, request) -> subscribe(caller, request, authorizer));
  }

  /** Ends all subscriptions as if their time were over, so that consumers subscribe elsewhere. */
  synchronized void stop() {
    isStopping = true;
    List.copyOf(open).forEach(ShardSubscription::stop);
  }

  synchronized int subscriptions() {
    return open.size();
  }

  private CompletableFuture<EventSource> subscribe(
      Caller caller, SubscribeToShardRequest request, RequestAuthorizer authorizer) {
    ConsumerName consumer = ConsumerName.ofArn(request.getConsumerArn());
    int index = ShardIds.parse(request.getShardId(), consumer.stream());
    return streams
        .directory()
        .fresh(consumer.stream(), caller.home())
        .thenCompose(stream -> {
          consumer.in(stream);
          ShardDefinition shard = shard(stream, index);
          return positions
              .find(stream, shard, request.getStartingPosition(), caller.home())
              .thenCompose(position -> {
                if (request.getDryRun()) {
                  throw new TernException(KinesisError.DRY_RUN);
                }
                ShardFeed feed =
                    new ShardFeed(
                        streams,
                        stream,
                        shard,
                        position,
                        this::eventBytes,
                        consumer.name(),
                        caller);
                return begin(
                    new ShardSubscription(
                        feed,
                        new SubscriptionClaim(streams.node(), stream, shard, consumer),
                        () -> {
                          consumer.in(feed.stream());
                          return recheck(authorizer, caller, request);
                        },
                        streams.node(),
                        caller));
              });
        });
  }

  /** The full check would count as a call, so it is made only to word and log a refusal. */
  private static CompletableFuture<Void> recheck(
      RequestAuthorizer authorizer, Caller caller, SubscribeToShardRequest request) {
    return authorizer.allows(caller, NEEDS.rights().getFirst().action(), request.getConsumerArn())
        ? RequestAuthorizer.PASSED
        : authorizer.admit(NEEDS, caller, request);
  }

  private CompletableFuture<EventSource> begin(ShardSubscription subscription) {
    synchronized (this) {
      if (isStopping) {
        throw new TernException(
            ErrorCode.SERVICE_UNAVAILABLE, "The node is stopping. Please try again.");
      }
      if (open.size() >= mostSubscriptions) {
        throw KinesisError.LIMIT_EXCEEDED.with(
            ("This node already serves %d subscriptions, the most that its memory allows."
                    + " Subscribe through another node, or give this one more memory.")
                .formatted(mostSubscriptions));
      }
      open.add(subscription);
    }
    var _ = subscription.finished().thenRun(() -> forget(subscription));
    return subscription.begin().thenApply(_ -> subscription);
  }

  private synchronized void forget(ShardSubscription subscription) {
    open.remove(subscription);
  }

  private int eventBytes() {
    return Math.min(
        FanOutLimits.EVENT_BYTES, FanOutLimits.ALL_EVENTS_BYTES / Math.max(1, subscriptions()));
  }

  private static ShardDefinition shard(KinesisStream stream, int index) {
    return stream.shard(index).orElseThrow(() -> ShardIds.doesNotExist(index, stream.name()));
  }
}
