package io.tern.node.raft.workarounds;

import io.tern.state.limits.ClusterLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.TimeoutExecutor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ratis sets a timeout for each append and never takes it back, so each wakes a thread seconds
 * after its answer came. Linux is told that these threads may wake late; then they see to many
 * timeouts at once. Elections and heartbeats have other threads.
 */
public final class RatisTimers {
  private static final Logger LOG = LoggerFactory.getLogger(RatisTimers.class);
  private static final Path PROCESSES = Path.of("/proc");

  private RatisTimers() {}

  /**
   * Called by {@code RatisHost} before Ratis has a timeout of its own. It chooses the thread by the
   * number of those that are set, so these go to one each.
   */
  public static void relax() {
    for (int i = 0; i < TimeoutExecutor.MAXIMUM_POOL_SIZE; i++) {
      TimeoutExecutor.getInstance()
          .onTimeout(
              TimeDuration.ONE_SECOND,
              RatisTimers::relaxThisThread,
              failure -> LOG.debug("this system has no timer slack", failure));
    }
  }

  /** Without privileges a thread may change only its own. */
  private static void relaxThisThread() throws IOException {
    long nanos = TimeUnit.MILLISECONDS.toNanos(ClusterLimits.LATE_TIMEOUT_MILLIS);
    Files.writeString(slackOfThisThread(), Long.toString(nanos));
  }

  /** The file that says by how many nanoseconds the calling thread may wake late. */
  static Path slackOfThisThread() throws IOException {
    Path thread = Files.readSymbolicLink(PROCESSES.resolve("thread-self")).getFileName();
    return PROCESSES.resolve(thread).resolve("timerslack_ns");
  }
}
