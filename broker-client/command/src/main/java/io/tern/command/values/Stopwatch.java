package io.tern.command.values;

/** The one clock of the command. */
public final class Stopwatch {
  private Stopwatch() {}

  /** The time since a moment of the wall clock; 0 if that lies ahead. */
  public static long millisSince(long wallMillis) {
    return Math.max(0, System.currentTimeMillis() - wallMillis);
  }

  /** Nanoseconds since some moment that stays the same while the program runs. */
  public static long nanos() {
    return System.nanoTime();
  }
}
