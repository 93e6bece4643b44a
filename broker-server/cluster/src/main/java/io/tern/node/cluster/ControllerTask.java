package io.tern.node.cluster;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.node.partition.CommandSender;
import io.tern.node.partition.LeaderTask;
import io.tern.state.limits.ClusterLimits;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Controller} as a leader task of the term in which this node leads the catalogue: gives
 * it a thread of its own and its rounds. Made by the wiring when the term begins.
 */
public final class ControllerTask implements LeaderTask {
  private static final Logger LOG = LoggerFactory.getLogger(ControllerTask.class);

  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name("controller").factory());
  private final AtomicBoolean asked = new AtomicBoolean();
  private final Controller controller;

  /**
   * Begins the rounds.
   *
   * @param mirror the catalogue as this node knows it
   * @param sender the way to the partitions, the catalogue too
   */
  public ControllerTask(
      CatalogueMirror mirror,
      TernConfig config,
      ReplicaWork work,
      CommandSender sender,
      Supplier<Set<String>> unfit,
      Supplier<CompletableFuture<Long>> probeDisk,
      WallClock clock) {
    this.controller =
        new Controller(
            new Controller.Ports(
                mirror,
                config.members(),
                work,
                sender,
                clock,
                config.lifecycle(),
                unfit,
                probeDisk),
            this::again);
    var _ =
        thread.scheduleWithFixedDelay(
            this::round,
            ClusterLimits.LOOK_MILLIS,
            ClusterLimits.LOOK_MILLIS,
            TimeUnit.MILLISECONDS);
  }

  /** One more round, however many ask for it. */
  private void again() {
    if (!asked.getAndSet(true)) {
      try {
        thread.execute(() -> {
          asked.set(false);
          round();
        });
      } catch (RejectedExecutionException over) {
        LOG.debug("this node is no longer the controller", over);
      }
    }
  }

  private void round() {
    try {
      controller.round();
    } catch (RuntimeException fault) {
      // The next round plans anew from the same facts, so it must be seen, not fatal.
      LOG.error("a round of the controller failed", fault);
    }
  }

  @Override
  public void close() {
    try {
      thread.execute(controller::close);
    } finally {
      thread.shutdown();
    }
  }
}
