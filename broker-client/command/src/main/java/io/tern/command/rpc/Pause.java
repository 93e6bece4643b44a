package io.tern.command.rpc;

import io.tern.command.output.CommandFailure;
import io.tern.command.output.Exit;

/** Waits between two requests. For commands that poll or retry. */
public final class Pause {
  private Pause() {}

  /** Blocks the thread; an interruption ends the command. */
  public static void forMillis(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailure(Exit.FAILED, "interrupted", e);
    }
  }
}
