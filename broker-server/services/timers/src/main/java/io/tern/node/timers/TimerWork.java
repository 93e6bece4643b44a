package io.tern.node.timers;

import io.tern.node.service.BackgroundWork;
import io.tern.proto.console.ConnectorStatus;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The owners of one type as connectors. */
public interface TimerWork<D extends TimerOwner> extends BackgroundWork<D> {
  Timers timers();

  @Override
  default CompletableFuture<Function<D, ConnectorStatus>> status(List<D> some) {
    return timers().meters().status(some);
  }

  @Override
  default List<D> failing() {
    return timers().meters().failing(all());
  }
}
