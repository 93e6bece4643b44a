package io.tern.node.streams;

/** The limits of the statistics and metrics of streams. */
final class StreamStatsLimits {

  /** How long statistics wait for a leader before they do without it. */
  static final long WAIT_MILLIS = 2_000;

  /** Index rows that one partition reads to count the records of a stream. */
  static final int COUNTED_SEGMENTS = 2_000;

  /** Streams that have metrics of their own on one node. */
  static final int METERED_STREAMS = 200;

  /** For how many readings of the metrics, five seconds apart, an iterator age is remembered. */
  static final int AGE_READINGS = 12;

  private StreamStatsLimits() {}
}
