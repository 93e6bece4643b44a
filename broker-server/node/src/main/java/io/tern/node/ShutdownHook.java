package io.tern.node;

import io.tern.definitions.DefinitionsFile;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends the node of {@link ServeCommand} when the process exits, however far its start has got. */
final class ShutdownHook {
  private static final Logger LOG = LoggerFactory.getLogger(ServeCommand.class);

  /** Exit code of a process that SIGTERM ended. */
  private static final int TERMINATED = 143;

  private final Runnable cleanUp;
  private volatile boolean isStarting;
  private volatile @Nullable TernNode started;

  private ShutdownHook(Runnable cleanUp) {
    this.cleanUp = cleanUp;
  }

  /**
   * @param cleanUp runs last, even if no node was started
   */
  static ShutdownHook install(Runnable cleanUp) {
    ShutdownHook hook = new ShutdownHook(cleanUp);
    Runtime.getRuntime().addShutdownHook(new Thread(hook::end, "stop"));
    return hook;
  }

  void start(TernNode node, @Nullable DefinitionsFile definitions)
      throws IOException, InterruptedException {
    isStarting = true;
    try {
      node.start(definitions);
      started = node;
    } finally {
      isStarting = false;
    }
  }

  /** The caller stops the node itself. */
  void release() {
    started = null;
  }

  /**
   * A node that is still starting has no clients to take leave of: it ends as it may end at any
   * time, instead of failing on the way because its parts are closed. One that failed to start
   * keeps the exit status of that failure.
   */
  private void end() {
    boolean wasStarting = isStarting;
    TernNode node = started;
    if (node != null) {
      node.stop();
    }
    cleanUp.run();
    if (node == null && wasStarting) {
      LOG.info("stopped while it was starting");
      Runtime.getRuntime().halt(TERMINATED);
    }
  }
}
