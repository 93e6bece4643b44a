package io.tern.state.queue;

import io.tern.state.index.RowReader;
import io.tern.state.index.RowWriter;
import io.tern.state.limits.Limits;

/** How much of its consumers' time a group or a queue had used as of a slice of time. */
record ConsumerTime(long millis, long slice) {
  static final ConsumerTime NONE = new ConsumerTime(0, 0);

  /** What was used earlier counts half for each slice since. */
  long millisAt(long nowMillis) {
    long slices = nowMillis / Limits.FAIR_SLICE_MILLIS - slice;
    return slices >= Long.SIZE ? 0 : millis >> Math.max(0, slices);
  }

  ConsumerTime plus(long usedMillis, long nowMillis) {
    return new ConsumerTime(
        millisAt(nowMillis) + Math.max(0, usedMillis),
        Math.max(slice, nowMillis / Limits.FAIR_SLICE_MILLIS));
  }

  void write(RowWriter out) {
    out.number(millis);
    out.number(slice);
  }

  static ConsumerTime read(RowReader in) {
    return new ConsumerTime(in.number(), in.number());
  }
}
