package io.tern.kinesis;

import static org.awaitility.Awaitility.await;

import io.tern.chaos.AwsClients;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import software.amazon.awssdk.services.kinesis.KinesisAsyncClient;
import software.amazon.awssdk.services.kinesis.KinesisAsyncClientBuilder;
import software.amazon.awssdk.services.kinesis.model.StartingPosition;
import software.amazon.awssdk.services.kinesis.model.SubscribeToShardEvent;
import software.amazon.awssdk.services.kinesis.model.SubscribeToShardResponseHandler;

/** One call of SubscribeToShard by the Java SDK, with the events that it has received. */
record Subscriber(List<SubscribeToShardEvent> events, CompletableFuture<Void> end) {
  static final String SHARD = "shardId-000000000000";
  static final Duration WITHIN = Duration.ofSeconds(60);

  /** The SDK's asynchronous client as it is by default: HTTP/2, and CBOR for all other calls. */
  static KinesisAsyncClientBuilder client(URI endpoint, String key) {
    return AwsClients.at(KinesisAsyncClient.builder(), endpoint, AwsClients.key(key));
  }

  /** Creates a stream of one shard and a consumer of it; returns the consumer's ARN. */
  static String consumerOfNewStream(KinesisAsyncClient client, String stream) {
    client.createStream(r -> r.streamName(stream).shardCount(1).maxRecordSizeInKiB(10_240)).join();
    String arn = "arn:aws:kinesis:us-east-1:000000000000:stream/" + stream;
    return client
        .registerStreamConsumer(r -> r.streamARN(arn).consumerName("reader"))
        .join()
        .consumer()
        .consumerARN();
  }

  static Subscriber start(KinesisAsyncClient client, String consumer, String type) {
    return start(client, consumer, StartingPosition.builder().type(type).build());
  }

  /** Returns after the first event, or after the call has failed. */
  static Subscriber start(KinesisAsyncClient client, String consumer, StartingPosition position) {
    List<SubscribeToShardEvent> events = new CopyOnWriteArrayList<>();
    CompletableFuture<Void> end =
        client.subscribeToShard(
            r -> r.consumerARN(consumer).shardId(SHARD).startingPosition(position),
            SubscribeToShardResponseHandler.builder()
                .subscriber(event -> events.add((SubscribeToShardEvent) event))
                .build());
    await().pollDelay(Duration.ZERO).atMost(WITHIN).until(() -> !events.isEmpty() || end.isDone());
    return new Subscriber(events, end);
  }

  /** The partition keys of all records so far, in order. */
  List<String> keys() {
    return events.stream()
        .flatMap(event -> event.records().stream())
        .map(record -> record.partitionKey())
        .toList();
  }

  /** The same, once the record with this key is among them or the call has ended. */
  List<String> keysUpTo(String last) {
    await().atMost(WITHIN).until(() -> keys().contains(last) || end.isDone());
    return keys();
  }

  /** Where another subscription continues this one. */
  StartingPosition continuation(String type) {
    return StartingPosition.builder()
        .type(type)
        .sequenceNumber(events.getLast().continuationSequenceNumber())
        .build();
  }

  /** Waits for the end; empty for a normal one, else the error's class and message. */
  String outcome() {
    await().atMost(WITHIN).until(end::isDone);
    return end.isCompletedExceptionally() ? end.exceptionNow().toString() : "";
  }
}
