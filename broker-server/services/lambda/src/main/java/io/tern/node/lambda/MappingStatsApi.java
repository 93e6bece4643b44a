package io.tern.node.lambda;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.config.WallClock;
import io.tern.node.mappings.Mapping;
import io.tern.node.mappings.MappingLimits;
import io.tern.node.mappings.Mappings;
import io.tern.node.outbound.Quotes;
import io.tern.node.outbound.WebAddress;
import io.tern.proto.console.ListMappingStatsRequest;
import io.tern.proto.console.ListMappingStatsResult;
import io.tern.proto.console.MappingStats;
import io.tern.proto.console.ReaderStats;
import io.tern.protocols.OperationTable;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** ListMappingStats: what the console and {@code tern mapping} show of mappings. */
record MappingStatsApi(Mappings mappings, RequestAuthorizer authorizer, WallClock clock) {
  OperationHandlers handlers() {
    OperationHandlers handlers = new OperationHandlers(OperationTable.TERN);
    handlers.add("ListMappingStats", ListMappingStatsRequest.class, this::list);
    return handlers;
  }

  /** While the catalogue has no leader, what this node knows is better than nothing. */
  private CompletableFuture<ListMappingStatsResult> list(
      Caller caller, ListMappingStatsRequest request) {
    return caller
        .bringHome(
            mappings
                .directory()
                .upToDate(caller.home())
                .orTimeout(MappingLimits.ASK_MILLIS, TimeUnit.MILLISECONDS)
                .exceptionally(_ -> null))
        .thenCompose(_ -> page(caller, request));
  }

  private CompletableFuture<ListMappingStatsResult> page(
      Caller caller, ListMappingStatsRequest request) {
    String contains = request.getContains().toLowerCase(Locale.ROOT);
    List<Mapping> matching =
        mappings.directory().list(caller).stream()
            .filter(each -> request.getUuid().isEmpty() || each.uuid().equals(request.getUuid()))
            .filter(each ->
                String.join(
                        " ", each.uuid(), each.sourceArn(), WebAddress.withoutPath(each.function()))
                    .toLowerCase(Locale.ROOT)
                    .contains(contains))
            .sorted(Comparator.comparing(Mapping::sourceArn).thenComparing(Mapping::function))
            .toList();
    List<Mapping> page =
        matching.stream()
            .skip(Integer.toUnsignedLong(request.getPage()) * MappingLimits.PAGE_MAPPINGS)
            .limit(MappingLimits.PAGE_MAPPINGS)
            .toList();
    List<Mapping> allowed =
        page.stream()
            .filter(each -> authorizer.allows(caller, "lambda:GetEventSourceMapping", each.arn()))
            .toList();
    return mappings
        .stats(allowed, caller.home())
        .thenApply(stats -> {
          ListMappingStatsResult.Builder result =
              ListMappingStatsResult.newBuilder()
                  .setMatching(matching.size())
                  .setReadMillis(clock.wallMillis());
          page.forEach(each -> result.addMappings(shown(caller, each, stats.get(each.id()))));
          return result.build();
        });
  }

  private MappingStats.Builder shown(Caller caller, Mapping mapping, @Nullable ReaderStats reader) {
    MappingStats.Builder stats =
        MappingStats.newBuilder()
            .setUuid(mapping.uuid())
            .setArn(mapping.arn())
            .setState(mapping.configuration().getState())
            .setCreatedMillis(mapping.definition().getCreatedMillis())
            .setModifiedMillis(mapping.configuration().getLastModified())
            .setSourceArn(mapping.sourceArn())
            .setFunction(mapping.function())
            .setFailureDestinationArn(mapping.failureDestination())
            .setBatchSize(mapping.configuration().getBatchSize());
    if (reader == null) {
      return stats.setDenied(true);
    }
    boolean mayRead =
        authorizer.allows(caller, mapping.readActions().getFirst(), mapping.sourceArn());
    return stats.setReader(mayRead ? reader : Quotes.removed(reader));
  }
}
