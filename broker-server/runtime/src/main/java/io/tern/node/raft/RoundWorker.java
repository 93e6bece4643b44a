package io.tern.node.raft;

import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Makes the thread for periodic work that may take long. It skips a round while one runs. */
public final class RoundWorker {

  /** The thread ends by itself when it has had no work for a minute. */
  public static Executor named(String name) {
    return new ThreadPoolExecutor(
        0,
        1,
        1,
        TimeUnit.MINUTES,
        new SynchronousQueue<>(),
        Thread.ofPlatform().daemon().name(name).factory(),
        new ThreadPoolExecutor.DiscardPolicy());
  }

  private RoundWorker() {}
}
