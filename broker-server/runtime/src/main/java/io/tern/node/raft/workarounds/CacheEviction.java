package io.tern.node.raft.workarounds;

import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.Daemon;
import org.jspecify.annotations.Nullable;

/**
 * Prevents a deadlock when a log is closed. Ratis holds the log's lock while it waits for the end
 * of the thread that evicts the cache, and that thread may be waiting for the same lock. Applied to
 * each log by {@code RatisHost}.
 */
public final class CacheEviction {
  private CacheEviction() {}

  /** Closing this log will interrupt its eviction thread, but not wait for it. */
  @SuppressWarnings("unchecked")
  public static void detach(RaftLog log) {
    Object eviction = RatisInternals.field(log, "cacheEviction");
    ((AtomicReference<@Nullable Daemon>) RatisInternals.field(eviction, "daemon"))
        .updateAndGet(thread -> thread == null ? null : new Detached(thread));
  }

  /** Takes the place of a running thread. It is never started, so a join returns at once. */
  private static final class Detached extends Daemon {
    private final Thread running;

    Detached(Thread running) {
      super(Daemon.newBuilder().setName(running.getName()));
      this.running = running;
    }

    @Override
    public void interrupt() {
      running.interrupt();
    }
  }
}
