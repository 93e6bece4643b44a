package io.tern.node.lambda;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.config.WallClock;
import io.tern.node.mappings.Mapping;
import io.tern.node.mappings.Mappings;
import io.tern.node.outbound.Quotes;
import io.tern.node.outbound.WebAddress;
import io.tern.node.service.Page;
import io.tern.proto.console.ListMappingStatsRequest;
import io.tern.proto.console.ListMappingStatsResult;
import io.tern.proto.console.MappingStats;
import io.tern.proto.console.ReaderStats;
import io.tern.protocols.OperationTable;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** ListMappingStats: what the console and {@code tern mapping} show of mappings. */
record MappingStatsApi(Mappings mappings, RequestAuthorizer authorizer, WallClock clock) {
  OperationHandlers handlers() {
    OperationHandlers handlers = new OperationHandlers(OperationTable.TERN);
    handlers.add("ListMappingStats", ListMappingStatsRequest.class, this::list);
    return handlers;
  }

  private CompletableFuture<ListMappingStatsResult> list(
      Caller caller, ListMappingStatsRequest request) {
    return mappings.directory().nearlyUpToDate(caller).thenCompose(_ -> page(caller, request));
  }

  private CompletableFuture<ListMappingStatsResult> page(
      Caller caller, ListMappingStatsRequest request) {
    Page<Mapping> page =
        Page.search(
            mappings.directory().list(caller).stream()
                .filter(each -> each.isNamed(request.getUuid()))
                .sorted(Comparator.comparing(Mapping::sourceArn).thenComparing(Mapping::function)),
            each ->
                each.uuid()
                    + " "
                    + each.sourceArn()
                    + " "
                    + WebAddress.withoutPath(each.function()),
            request.getContains(),
            request.getPage());
    List<Mapping> allowed =
        page.rows().stream()
            .filter(each -> authorizer.allows(caller, Mapping.TYPE.describeAction(), each.arn()))
            .toList();
    return mappings
        .stats(allowed, caller.home())
        .thenApply(stats -> {
          ListMappingStatsResult.Builder result =
              ListMappingStatsResult.newBuilder()
                  .setMatching(page.matching())
                  .setReadMillis(clock.wallMillis());
          page.rows()
              .forEach(each -> result.addMappings(shown(caller, each, stats.get(each.id()))));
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
