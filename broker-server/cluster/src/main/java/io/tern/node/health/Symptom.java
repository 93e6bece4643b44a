package io.tern.node.health;

import io.tern.state.limits.HealthLimits;
import io.tern.state.limits.Limits;

/** The ways in which a running node fails, each with the times after which its watchdog acts. */
enum Symptom {
  /** A write or sync does not end. */
  STUCK_DISK(HealthLimits.STALL_MILLIS, Limits.ROUTE_MILLIS, HealthLimits.EXIT_MILLIS),
  /** A thread that must never block runs no task. */
  STUCK_LOOP(Limits.ROUTE_MILLIS, Limits.ROUTE_MILLIS, HealthLimits.EXIT_MILLIS),
  /** An apply thread or a pool ends no task. */
  STUCK_WORKER(
      HealthLimits.LONG_STALL_MILLIS,
      HealthLimits.LONG_STALL_MILLIS,
      HealthLimits.WORKER_EXIT_MILLIS),
  /** Syncs end, but each takes long. */
  SLOW_DISK(HealthLimits.SLOW_MILLIS, Limits.ROUTE_MILLIS, Long.MAX_VALUE),
  /** Failing calls separate this node from the majority. */
  UNREACHABLE(HealthLimits.STALL_MILLIS, Limits.ROUTE_MILLIS, Long.MAX_VALUE),
  /** Calls fail between nodes that both have a majority, so either may be at fault. */
  BROKEN_LINK(HealthLimits.LONG_STALL_MILLIS, Long.MAX_VALUE, Long.MAX_VALUE),
  /** A peer has applied an entry of the catalogue that this node lacks. */
  OUTDATED(HealthLimits.OUTDATED_MILLIS, HealthLimits.OUTDATED_MILLIS, Long.MAX_VALUE);

  final long handOverMillis;
  final long unreadyMillis;
  final long exitMillis;

  Symptom(long handOverMillis, long unreadyMillis, long exitMillis) {
    this.handOverMillis = handOverMillis;
    this.unreadyMillis = unreadyMillis;
    this.exitMillis = exitMillis;
  }

  /** Whether a leader may be unable to finish its entries before it hands over. */
  boolean isStuck() {
    return this == STUCK_DISK || this == STUCK_LOOP || this == STUCK_WORKER;
  }

  /** Whether every majority with this node is delayed, whoever leads. */
  boolean isOfDisk() {
    return this == STUCK_DISK || this == SLOW_DISK;
  }
}
