package io.tern.node.kinesis;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.streams.AccountSettings;
import io.tern.node.streams.KinesisError;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.StreamLimits;
import io.tern.node.streams.StreamName;
import io.tern.node.streams.Streams;
import io.tern.proto.kinesis.ConsumerDescription;
import io.tern.proto.kinesis.DeregisterStreamConsumerRequest;
import io.tern.proto.kinesis.DescribeStreamConsumerRequest;
import io.tern.proto.kinesis.DescribeStreamConsumerResult;
import io.tern.proto.kinesis.ListStreamConsumersRequest;
import io.tern.proto.kinesis.ListStreamConsumersResult;
import io.tern.proto.kinesis.NoResult;
import io.tern.proto.kinesis.RegisterStreamConsumerRequest;
import io.tern.proto.kinesis.RegisterStreamConsumerResult;
import io.tern.proto.kinesis.StreamConsumer;
import io.tern.proto.streams.ConsumerDefinition;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The operations on registered consumers. A consumer is active as soon as it is registered. */
final class ConsumerApi {
  private static final String LIST = "ListStreamConsumers";

  private final Streams streams;

  ConsumerApi(Streams streams) {
    this.streams = streams;
  }

  void addTo(OperationHandlers handlers) {
    handlers.add("RegisterStreamConsumer", RegisterStreamConsumerRequest.class, this::register);
    handlers.add("DescribeStreamConsumer", DescribeStreamConsumerRequest.class, this::describe);
    handlers.add(
        "DeregisterStreamConsumer", DeregisterStreamConsumerRequest.class, this::deregister);
    handlers.add(LIST, ListStreamConsumersRequest.class, this::list);
  }

  private CompletableFuture<RegisterStreamConsumerResult> register(
      Caller caller, RegisterStreamConsumerRequest request) {
    StreamName name = StreamNames.in(caller, request);
    ConsumerDefinition consumer =
        ConsumerDefinition.newBuilder()
            .setName(request.getConsumerName())
            .setCreatedMillis(streams.node().clock().wallMillis())
            .putAllTags(TagRules.after(name, Map.of(), request))
            .build();
    return streams
        .edits()
        .edit(
            name,
            caller.home(),
            (current, next) -> {
              checkNew(current, consumer.getName());
              next.addConsumers(consumer);
            })
        .thenApply(stream ->
            RegisterStreamConsumerResult.newBuilder().setConsumer(shown(stream, consumer)).build());
  }

  private void checkNew(KinesisStream stream, String consumer) {
    StreamName name = stream.name();
    if (new ConsumerName(name, consumer, ConsumerName.ANY_TIME).find(stream).isPresent()) {
      throw KinesisError.IN_USE.with(
          "Consumer %s under stream %s already exists for account %s."
              .formatted(consumer, name.name(), name.account()));
    }
    int most =
        stream.definition().getOnDemand()
                && AccountSettings.of(streams, name.region(), name.account()).isCommitted()
            ? StreamLimits.COMMITTED_CONSUMERS
            : StreamLimits.CONSUMERS;
    if (stream.definition().getConsumersCount() >= most) {
      throw KinesisError.LIMIT_EXCEEDED.with(
          "Stream %s can have at most %d registered consumers."
              .formatted(name.underAccount(), most));
    }
  }

  private CompletableFuture<DescribeStreamConsumerResult> describe(
      Caller caller, DescribeStreamConsumerRequest request) {
    ConsumerName name = ConsumerName.named(caller, request);
    return streams
        .directory()
        .fresh(name.stream(), caller.home())
        .thenApply(stream -> {
          StreamConsumer consumer = shown(stream, name.in(stream));
          return DescribeStreamConsumerResult.newBuilder()
              .setConsumerDescription(
                  ConsumerDescription.newBuilder()
                      .setConsumerName(consumer.getConsumerName())
                      .setConsumerArn(consumer.getConsumerArn())
                      .setConsumerStatus(consumer.getConsumerStatus())
                      .setConsumerCreationTimestamp(consumer.getConsumerCreationTimestamp())
                      .setStreamArn(stream.name().arn()))
              .build();
        });
  }

  private CompletableFuture<NoResult> deregister(
      Caller caller, DeregisterStreamConsumerRequest request) {
    ConsumerName name = ConsumerName.named(caller, request);
    return StreamApi.edit(
        streams,
        caller,
        name.stream(),
        (current, next) -> next.removeConsumers(name.placeIn(current)));
  }

  private CompletableFuture<ListStreamConsumersResult> list(
      Caller caller, ListStreamConsumersRequest request) {
    long nowMillis = streams.node().clock().wallMillis();
    PageToken token =
        request.hasNextToken() ? PageToken.read(LIST, request.getNextToken(), nowMillis) : null;
    int most = DescribeApi.pageSize(request.getMaxResults(), StreamLimits.PAGE_ENTRIES);
    return streams
        .directory()
        .fresh(StreamNames.in(caller, request), caller.home())
        .thenApply(stream -> {
          if (token != null) {
            token.checkStream(stream);
          }
          if (request.hasStreamCreationTimestamp()) {
            Descriptions.checkCreated(stream, request.getStreamCreationTimestamp());
          }
          return page(stream, token == null ? "" : token.after(), most, nowMillis);
        });
  }

  private static ListStreamConsumersResult page(
      KinesisStream stream, String after, int most, long nowMillis) {
    List<StreamConsumer> found =
        stream.definition().getConsumersList().stream()
            .filter(consumer -> consumer.getName().compareTo(after) > 0)
            .sorted(Comparator.comparing(ConsumerDefinition::getName))
            .map(consumer -> shown(stream, consumer))
            .toList();
    ListStreamConsumersResult.Builder result =
        ListStreamConsumersResult.newBuilder()
            .addAllConsumers(found.subList(0, Math.min(most, found.size())));
    if (found.size() > most) {
      String last = found.get(most - 1).getConsumerName();
      result.setNextToken(
          new PageToken(LIST, stream.name(), stream.id(), last, "", 0, nowMillis).text());
    }
    return result.build();
  }

  private static StreamConsumer shown(KinesisStream stream, ConsumerDefinition consumer) {
    return StreamConsumer.newBuilder()
        .setConsumerName(consumer.getName())
        .setConsumerArn(ConsumerName.of(stream, consumer).arn())
        .setConsumerStatus("ACTIVE")
        .setConsumerCreationTimestamp(Descriptions.wholeSeconds(consumer.getCreatedMillis()))
        .build();
  }
}
