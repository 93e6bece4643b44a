package io.tern.node;

/**
 * How long {@link TernNode} takes to leave.
 *
 * @param noticeMillis that long it still takes connections while it says that it leaves
 * @param withinMillis after that long the process ends, whatever is under way
 */
public record StopTimes(long noticeMillis, long withinMillis) {
  private static final long HANDOVER_GAP_MILLIS = 1_000;
  private static final long ALL_HANDOVERS_MILLIS = 4_000;

  /**
   * How long after the start of a stop the next handover is due. A successor that has just
   * restarted compiles a leader's code with the first partition, before it gets the others.
   */
  long nextHandoverMillis(int done, int all) {
    return done * Math.min(HANDOVER_GAP_MILLIS, Math.min(noticeMillis, ALL_HANDOVERS_MILLIS) / all);
  }
}
