package io.tern.kinesis;

import static io.tern.kinesis.Subscriber.SHARD;
import static io.tern.kinesis.Subscriber.WITHIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.TernCluster;
import io.tern.conformance.ClosedRun;
import io.tern.proto.kinesis.KinesisGrpc;
import io.tern.proto.kinesis.StartingPosition;
import io.tern.proto.kinesis.SubscribeToShardEvent;
import io.tern.proto.kinesis.SubscribeToShardRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Subscription;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.kinesis.KinesisAsyncClient;
import software.amazon.awssdk.services.kinesis.model.SubscribeToShardEventStream;
import software.amazon.awssdk.services.kinesis.model.SubscribeToShardResponseHandler;

/** What bounds subscriptions on a node with little memory: time, unread events and their number. */
@Tag("streams")
class FanOutLimitsTest {
  private static final int SHARDS = 500;

  @Test
  void subscriptionsAreBounded() {
    try (TernCluster cluster =
            ClosedRun.start(ClusterSpec.ofNodes("fan-out-limits", 1).heap("192m"));
        KinesisAsyncClient client = client(cluster);
        KinesisAsyncClient stalling = client(cluster)) {
      String idle = Subscriber.consumerOfNewStream(client, "idle");
      Subscriber lasting = Subscriber.start(client, idle, "LATEST");

      aConsumerThatStopsReadingIsDropped(cluster, client, stalling);
      oneSubscriptionTooManyIsRefused(cluster, client);

      assertThat(lasting.end()).succeedsWithin(Duration.ofMinutes(6));
      assertThat(lasting.events()).as("five minutes of heartbeats").hasSizeBetween(40, 63);
      assertThat(
              Subscriber.start(client, idle, lasting.continuation("AFTER_SEQUENCE_NUMBER"))
                  .events())
          .isNotEmpty();
    }
  }

  /** More is written than the node's heap could hold. */
  private static void aConsumerThatStopsReadingIsDropped(
      TernCluster cluster, KinesisAsyncClient client, KinesisAsyncClient stalling) {
    String consumer = Subscriber.consumerOfNewStream(client, "unread");
    Supplier<org.reactivestreams.Subscriber<SubscribeToShardEventStream>> reader = Stalled::new;
    var _ =
        stalling.subscribeToShard(
            r -> r.consumerARN(consumer).shardId(SHARD).startingPosition(p -> p.type("LATEST")),
            SubscribeToShardResponseHandler.builder().subscriber(reader).build());
    awaitSubscriptions(cluster, 2);
    SdkBytes data = SdkBytes.fromByteArray(new byte[1_000_000]);
    for (int i = 0; i < 250; i++) {
      client.putRecord(r -> r.streamName("unread").partitionKey("a").data(data)).join();
    }
    awaitSubscriptions(cluster, 1);
  }

  private static void oneSubscriptionTooManyIsRefused(
      TernCluster cluster, KinesisAsyncClient client) {
    client.createStream(r -> r.streamName("wide").shardCount(SHARDS)).join();
    CompletableFuture<Throwable> refusal = new CompletableFuture<>();
    List<ManagedChannel> channels = new ArrayList<>();
    for (String name : List.of("a", "b", "c", "d")) {
      String consumer =
          client
              .registerStreamConsumer(r ->
                  r.streamARN("arn:aws:kinesis:us-east-1:000000000000:stream/wide")
                      .consumerName(name))
              .join()
              .consumer()
              .consumerARN();
      channels.add(ClosedRun.channel(cluster.grpcTargets().getFirst()));
      for (int shard = 0; shard < SHARDS && !refusal.isDone(); shard++) {
        Refusals first = new Refusals(new CompletableFuture<>(), refusal);
        KinesisGrpc.newStub(channels.getLast())
            .subscribeToShard(
                SubscribeToShardRequest.newBuilder()
                    .setConsumerArn(consumer)
                    .setShardId("shardId-" + shard)
                    .setStartingPosition(StartingPosition.newBuilder().setType("TRIM_HORIZON"))
                    .build(),
                first);
        assertThat(first.answered()).succeedsWithin(WITHIN);
      }
    }
    assertThat(refusal.resultNow())
        .hasMessageContainingAll("RESOURCE_EXHAUSTED", "This node already serves");
    channels.forEach(ManagedChannel::shutdownNow);
    awaitSubscriptions(cluster, 1);
  }

  private static void awaitSubscriptions(TernCluster cluster, int count) {
    await()
        .pollInterval(Duration.ofSeconds(1))
        .atMost(WITHIN.multipliedBy(2))
        .until(() -> cluster.node(0).metrics().contains("\nkinesis_subscriptions " + count + ".0"));
  }

  private static KinesisAsyncClient client(TernCluster cluster) {
    return Subscriber.client(cluster.endpoints().getFirst(), "test").build();
  }

  /** Asks for no event. */
  private static final class Stalled
      implements org.reactivestreams.Subscriber<SubscribeToShardEventStream> {
    @Override
    public void onSubscribe(Subscription subscription) {}

    @Override
    public void onNext(SubscribeToShardEventStream event) {}

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onComplete() {}
  }

  private record Refusals(CompletableFuture<Boolean> answered, CompletableFuture<Throwable> refusal)
      implements StreamObserver<SubscribeToShardEvent> {
    @Override
    public void onNext(SubscribeToShardEvent event) {
      answered.complete(true);
    }

    @Override
    public void onError(Throwable failure) {
      refusal.complete(failure);
      answered.complete(false);
    }

    @Override
    public void onCompleted() {}
  }
}
