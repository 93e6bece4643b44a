package io.tern.node.trace;

import io.tern.node.config.HeapBudget;

/** The limits of traces and recordings. */
final class TraceLimits {
  /** The longest recording. */
  static final int RECORDING_SECONDS = 86_400;

  /** How far the clock of the node that started a recording may be ahead. */
  static final long CLOCK_SKEW_MILLIS = 900_000;

  /** Recordings in a cluster. */
  static final int RECORDINGS = 50;

  /** Queues that one recording covers. */
  static final int RECORDED_QUEUES = 500;

  /** Characters of a reason in an event. */
  static final int REASON_CHARACTERS = 400;

  /** Events on their way from this node to leaders. */
  static final int REPORTED_EVENTS = 20_000;

  /** Events in one call between nodes. */
  static final int CALL_EVENTS = 1_000;

  /** Copies in a result. */
  static final int COPIES = 200;

  /** The newest events of a copy that a result shows. */
  static final int COPY_EVENTS = 25;

  /** The newest messages of each queue, which are searched before any backlog. */
  static final int NEWEST_MESSAGES = 100;

  /** Rows in one read of a search. */
  static final int READ_ROWS = 1_000;

  /** How long a node searches for one call, in all the partitions that it leads. */
  static final long SEARCH_MILLIS = 400;

  /** Calls of TraceMessage that a node works on at once. */
  static final int TRACES = 8;

  /** Reads that wait for a node's search thread. */
  static final int WAITING_READS = 1_024;

  static final int TOKEN_CHARACTERS = 256 << 10;

  private TraceLimits() {}

  /** The memory for a node's events. The work that waits to be recorded may hold as much again. */
  static long eventBytes() {
    return Math.min(HeapBudget.ofThisNode().heapBytes() / 32, 64L << 20);
  }
}
