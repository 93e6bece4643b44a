package io.tern.node.firehose;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.deliverystreams.DeliveryStream;
import io.tern.node.deliverystreams.FirehoseLimits;
import io.tern.node.outbound.Quotes;
import io.tern.proto.console.DeliveryStreamStats;
import io.tern.proto.console.ListDeliveryStreamStatsRequest;
import io.tern.proto.console.ListDeliveryStreamStatsResult;
import io.tern.proto.console.ReaderStats;
import io.tern.protocols.OperationTable;
import io.tern.state.limits.Limits;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** ListDeliveryStreamStats: what the console and {@code tern firehose} show of delivery streams. */
record DeliveryStreamStatsApi(DeliveryStreams parts, RequestAuthorizer authorizer) {
  OperationHandlers handlers() {
    OperationHandlers handlers = new OperationHandlers(OperationTable.TERN);
    handlers.add("ListDeliveryStreamStats", ListDeliveryStreamStatsRequest.class, this::list);
    return handlers;
  }

  /** While the catalogue has no leader, what this node knows is better than nothing. */
  private CompletableFuture<ListDeliveryStreamStatsResult> list(
      Caller caller, ListDeliveryStreamStatsRequest request) {
    return caller
        .bringHome(
            parts
                .directory()
                .upToDate(caller.home())
                .orTimeout(FirehoseLimits.STATS_MILLIS, TimeUnit.MILLISECONDS)
                .exceptionally(_ -> null))
        .thenCompose(_ -> page(caller, request));
  }

  private CompletableFuture<ListDeliveryStreamStatsResult> page(
      Caller caller, ListDeliveryStreamStatsRequest request) {
    String contains = request.getContains().toLowerCase(Locale.ROOT);
    List<DeliveryStream> matching =
        parts.directory().list(caller.region(), caller.account(), "", Limits.RESOURCES).stream()
            .filter(
                each -> request.getName().isEmpty() || each.name().name().equals(request.getName()))
            .filter(each -> each.name().name().toLowerCase(Locale.ROOT).contains(contains))
            .toList();
    List<DeliveryStream> page =
        matching.stream()
            .skip(Integer.toUnsignedLong(request.getPage()) * FirehoseLimits.PAGE_DELIVERY_STREAMS)
            .limit(FirehoseLimits.PAGE_DELIVERY_STREAMS)
            .toList();
    return parts
        .stats(page, caller.home())
        .thenApply(stats ->
            ListDeliveryStreamStatsResult.newBuilder()
                .addAllDeliveryStreams(
                    page.stream().map(each -> shown(caller, each, stats)).toList())
                .setMatching(matching.size())
                .setReadMillis(parts.streams().node().clock().wallMillis())
                .build());
  }

  private DeliveryStreamStats shown(
      Caller caller, DeliveryStream stream, Map<Long, ReaderStats> stats) {
    DeliveryStreamStats.Builder shown =
        DeliveryStreamStats.newBuilder().setName(stream.name().name()).setArn(stream.name().arn());
    if (!authorizer.allows(caller, "firehose:DescribeDeliveryStream", shown.getArn())) {
      return shown.setDenied(true).build();
    }
    ReaderStats reader = stats.getOrDefault(stream.id(), ReaderStats.getDefaultInstance());
    boolean mayRead =
        new DeliveryStreamWork(parts)
            .mayRead(stream, (action, arn) -> authorizer.allows(caller, action, arn));
    return shown
        .setStatus("ACTIVE")
        .setCreatedMillis(stream.definition().getCreatedMillis())
        .setSourceArn(stream.sourceArn().orElse(""))
        .setDestinationType(stream.destinationType())
        .setDestination(stream.destinationName())
        .setFunctionArn(stream.functionArn().orElse(""))
        .setHasAccessKey(
            !stream.destination().getHttp().getEndpointConfiguration().getAccessKey().isEmpty())
        .setReader(mayRead ? reader : Quotes.removed(reader))
        .build();
  }
}
