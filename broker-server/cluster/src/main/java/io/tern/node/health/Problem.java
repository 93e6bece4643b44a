package io.tern.node.health;

import java.util.Locale;

/**
 * A symptom that the watchdog sees now.
 *
 * @param subject what is stuck, or the peers concerned
 * @param millis for how long it has lasted; of a slow disk, how long each probe takes
 */
record Problem(Symptom symptom, String subject, long millis) {
  /** One line for the log and the health check. */
  String text() {
    String time = String.format(Locale.ROOT, "%.1f s", millis / 1_000.0);
    return switch (symptom) {
      case STUCK_DISK -> "the disk has not finished writing " + subject + " for " + time;
      case STUCK_LOOP, STUCK_WORKER -> subject + " has made no progress for " + time;
      case SLOW_DISK -> "the disk takes " + time + " to write " + subject;
      case UNREACHABLE, BROKEN_LINK ->
          "calls between this node and "
              + subject
              + " have failed on the peer port or the Raft port for "
              + time;
      case OUTDATED -> "this node's copy of " + subject + " has been out of date for " + time;
    };
  }
}
