package io.tern.support;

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
