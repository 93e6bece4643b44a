package io.tern.state.limits;

/** For how long a node may make no progress before its watchdog acts. */
public final class HealthLimits {
  /** The pause between two rounds of the watchdog. */
  public static final long ROUND_MILLIS = 250;

  /** The pause between two probes of a thread, and between two reports to another node. */
  public static final long PROBE_MILLIS = 1_000;

  /** The same for the disk, while no node is delayed. */
  public static final long DISK_PROBE_MILLIS = 5_000;

  /** From this delay on, nodes probe and report more often. A disk probe has two syncs. */
  public static final long SLOW_MILLIS = 400;

  /** A disk is slow if so many probes in a row were. */
  public static final int SLOW_PROBES = 5;

  /** A node is replaced only by nodes whose delay is this many times shorter. */
  public static final int SLOWER_FACTOR = 4;

  /**
   * If the event loops of two nodes were delayed, threads and calls may take this many times as
   * long.
   */
  public static final int OVERLOAD_FACTOR = 10;

  /** The longest such allowance, and for how long a delay of the loops counts. */
  public static final long OVERLOAD_MILLIS = 30_000;

  /** A report covers this much time, and is valid for as long. */
  public static final long REPORT_MILLIS = 3_000;

  /** A leader hands over when a sync has taken so long, or it has been cut off for so long. */
  public static final long STALL_MILLIS = 2_000;

  /** The same for what load or a checkpoint can delay, and for a single broken link. */
  public static final long LONG_STALL_MILLIS = 10_000;

  /** A node that has lacked an entry of the catalogue for so long routes no more requests. */
  public static final long OUTDATED_MILLIS = 15_000;

  /** A node exits when a sync or an event loop has been stuck for so long. */
  public static final long EXIT_MILLIS = 60_000;

  /** The same for a thread that may write a checkpoint or run users' programs. */
  public static final long WORKER_EXIT_MILLIS = 300_000;

  /** The reason for an exit must hold throughout this last part of those times. */
  public static final long EXIT_NOTICE_MILLIS = 30_000;

  /** A node that was stuck is ready again after so long without a stall. */
  public static final long UNREADY_MILLIS = 5_000;

  /** A node is given no leadership for so long after others were healthier. */
  public static final long UNFIT_MILLIS = 20_000;

  private HealthLimits() {}
}
