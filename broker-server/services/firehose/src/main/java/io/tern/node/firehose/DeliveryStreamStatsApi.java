package io.tern.node.firehose;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.deliverystreams.DeliveryStream;
import io.tern.node.outbound.Quotes;
import io.tern.node.service.Page;
import io.tern.proto.console.DeliveryStreamStats;
import io.tern.proto.console.ListDeliveryStreamStatsRequest;
import io.tern.proto.console.ListDeliveryStreamStatsResult;
import io.tern.proto.console.ReaderStats;
import io.tern.protocols.OperationTable;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** ListDeliveryStreamStats: what the console and {@code tern firehose} show of delivery streams. */
record DeliveryStreamStatsApi(DeliveryStreams parts, RequestAuthorizer authorizer) {
  OperationHandlers handlers() {
    OperationHandlers handlers = new OperationHandlers(OperationTable.TERN);
    handlers.add("ListDeliveryStreamStats", ListDeliveryStreamStatsRequest.class, this::list);
    return handlers;
  }

  private CompletableFuture<ListDeliveryStreamStatsResult> list(
      Caller caller, ListDeliveryStreamStatsRequest request) {
    return parts.directory().nearlyUpToDate(caller).thenCompose(_ -> page(caller, request));
  }

  private CompletableFuture<ListDeliveryStreamStatsResult> page(
      Caller caller, ListDeliveryStreamStatsRequest request) {
    Page<DeliveryStream> page =
        Page.search(
            parts.directory().list(caller).stream().filter(each -> each.isNamed(request.getName())),
            DeliveryStream::displayName,
            request.getContains(),
            request.getPage());
    return parts
        .stats(page.rows(), caller.home())
        .thenApply(stats ->
            ListDeliveryStreamStatsResult.newBuilder()
                .addAllDeliveryStreams(
                    page.rows().stream().map(each -> shown(caller, each, stats)).toList())
                .setMatching(page.matching())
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
