package io.tern.command.bench;

/** The one clock of the command: it only counts up. */
public final class Stopwatch {
  private Stopwatch() {}

  /** Nanoseconds since some moment that stays the same while the program runs. */
  public static long nanos() {
    return System.nanoTime();
  }
}
