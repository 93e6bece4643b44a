package io.tern.node.lambda;

import io.tern.node.mappings.EventFilter;
import io.tern.node.mappings.Mapping;
import io.tern.node.mappings.Mappings;
import io.tern.node.outbound.ConnectorHealth;
import io.tern.node.service.BackgroundWork;
import io.tern.node.service.Routes;
import io.tern.node.streams.StreamName;
import io.tern.proto.console.ConnectorStatus;
import io.tern.proto.console.ReaderStats;
import io.tern.proto.console.ResourceRoute;
import io.tern.proto.console.ResourceSummary;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Function;

/** Event source mappings as connectors. */
record MappingWork(Mappings mappings) implements BackgroundWork<Mapping> {
  @Override
  public List<Mapping> all() {
    return mappings.directory().all();
  }

  @Override
  public List<ResourceRoute> routes(Mapping mapping) {
    return List.of(
        Routes.between(source(mapping), mapping.function())
            .setCondition(
                new EventFilter(mapping.configuration().getFilterCriteria()).description())
            .setDeadLetterQueue(mapping.failureDestination())
            .build());
  }

  private static String source(Mapping mapping) {
    return mapping.stream().map(StreamName::arn).orElse(mapping.sourceArn());
  }

  @Override
  public String name(Mapping mapping) {
    return BackgroundWork.shortName(source(mapping))
        + " → "
        + BackgroundWork.shortName(mapping.function());
  }

  @Override
  public void describe(Mapping mapping, ResourceSummary.Builder summary) {
    summary
        .putDetails("UUID", mapping.uuid())
        .putDetails("Batch size", Integer.toString(mapping.configuration().getBatchSize()));
  }

  @Override
  public CompletableFuture<Function<Mapping, ConnectorStatus>> status(List<Mapping> wanted) {
    return mappings
        .stats(wanted, Runnable::run)
        .thenApply(stats -> each -> status(each, Objects.requireNonNull(stats.get(each.id()))));
  }

  private static ConnectorStatus status(Mapping mapping, ReaderStats stats) {
    ConnectorStatus.Builder status = ConnectorHealth.status(stats);
    return (mapping.isEnabled() ? status : status.clearSeverity().setState(Mapping.DISABLED))
        .build();
  }

  @Override
  public boolean mayRead(Mapping mapping, BiPredicate<String, String> allows) {
    return allows.test(mapping.readActions().getFirst(), mapping.sourceArn());
  }
}
