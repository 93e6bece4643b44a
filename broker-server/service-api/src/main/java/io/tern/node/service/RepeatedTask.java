package io.tern.node.service;

import io.tern.disk.StoreClosed;
import io.tern.node.partition.LeaderTask;
import io.tern.node.raft.RaftFailure;
import io.tern.protocols.TernException;
import io.tern.state.ReplicatedMachine;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Work that a leader repeats during its term. A round begins only after the last has ended. */
public final class RepeatedTask implements LeaderTask {
  private static final Logger LOG = LoggerFactory.getLogger(RepeatedTask.class);

  private final ScheduledExecutorService timer;
  private final long pauseMillis;
  private final Supplier<CompletableFuture<?>> round;
  private volatile boolean closed;

  /**
   * @param round runs on the timer and must not block; if it fails, the next round comes as usual
   */
  public RepeatedTask(
      ScheduledExecutorService timer, long pauseMillis, Supplier<CompletableFuture<?>> round) {
    this.timer = timer;
    this.pauseMillis = pauseMillis;
    this.round = round;
  }

  @Override
  public void begin(ReplicatedMachine machine) {
    schedule();
  }

  private void schedule() {
    var _ = timer.schedule(this::run, pauseMillis, TimeUnit.MILLISECONDS);
  }

  private void run() {
    if (closed) {
      return;
    }
    var _ =
        CompletableFuture.completedFuture(round)
            .thenCompose(Supplier::get)
            .whenComplete((_, failure) -> {
              if (failure != null && !isPassing(RaftFailure.causeOf(failure))) {
                LOG.warn("a background task of streams failed and will be repeated", failure);
              }
              schedule();
            });
  }

  private static boolean isPassing(Throwable cause) {
    return cause instanceof RaftFailure
        || cause instanceof TernException
        || cause instanceof StoreClosed
        || cause instanceof TimeoutException;
  }

  @Override
  public void close() {
    closed = true;
  }
}
