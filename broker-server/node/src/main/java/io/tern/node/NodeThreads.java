package io.tern.node;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;

/** The node's own threads beside event loops and apply threads. {@link TernNode}'s. */
final class NodeThreads {
  private static final int DISK_READERS = 2;

  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, named("timer"));
  private final ExecutorService diskReads =
      Executors.newFixedThreadPool(DISK_READERS, named("disk-read"));
  private final ExecutorService checkpointSends =
      Executors.newFixedThreadPool(DISK_READERS, named("checkpoint-send"));

  NodeThreads() {
    timer.setRemoveOnCancelPolicy(true);
  }

  /** For what is short and due later. */
  ScheduledThreadPoolExecutor timer() {
    return timer;
  }

  /** For bodies that are not in memory, and for other work that takes a while. */
  ExecutorService diskReads() {
    return diskReads;
  }

  ExecutorService checkpointSends() {
    return checkpointSends;
  }

  private static ThreadFactory named(String name) {
    return Thread.ofPlatform().daemon().name(name).factory();
  }
}
