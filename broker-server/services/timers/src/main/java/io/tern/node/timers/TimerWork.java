package io.tern.node.timers;

import io.tern.node.service.BackgroundWork;
import io.tern.node.service.DefinitionReader;
import io.tern.proto.console.ConnectorStatus;
import io.tern.proto.console.ResourceSummary;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The owners of one type as connectors. */
public record TimerWork<D extends TimerOwner>(
    Timers timers, DefinitionReader<D> owners, BiConsumer<D, ResourceSummary.Builder> description)
    implements BackgroundWork<D> {
  @Override
  public void describe(D owner, ResourceSummary.Builder summary) {
    description.accept(owner, summary);
  }

  @Override
  public CompletableFuture<Function<D, ConnectorStatus>> status(List<D> some) {
    return timers.meters().status(some);
  }

  @Override
  public List<D> failing() {
    return timers.meters().failing(owners.all());
  }
}
