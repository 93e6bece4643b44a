// Keeps one histogram for the current second, and three numbers of each earlier one.
#include "timeline.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

void timeline_end_second(struct timeline *timeline) {
  timeline->seconds[timeline->ended++] = (struct second){
      .answers = timeline->current.count,
      .p99_micros = histogram_quantile_micros(&timeline->current, 0.99),
      .p50_so_far_micros = histogram_quantile_micros(&timeline->so_far, 0.5)};
  memset(&timeline->current, 0, sizeof timeline->current);
}

void timeline_add(struct timeline *timeline, int64_t nanos, int64_t latency_nanos) {
  int64_t second = (nanos - timeline->start_nanos) / 1000000000;
  while (timeline->ended < second && timeline->ended < TIMELINE_SECONDS - 1) timeline_end_second(timeline);
  if (!timeline->first_answer_nanos) timeline->first_answer_nanos = nanos;
  histogram_add(&timeline->current, latency_nanos);
  histogram_add(&timeline->so_far, latency_nanos);
}

void timeline_print(const struct timeline *timeline) {
  printf(",\"began_monotonic_s\":%.3f", (double)timeline->start_nanos / 1e9);
  printf(",\"first_answer_monotonic_s\":%.3f,\"timeline\":[", (double)timeline->first_answer_nanos / 1e9);
  for (int i = 0; i < timeline->ended; i++) {
    const struct second *second = &timeline->seconds[i];
    printf("%s{\"n\":%" PRIu64 ",\"p99\":%.0f,\"p50_so_far\":%.0f}", i ? "," : "", second->answers,
           second->p99_micros, second->p50_so_far_micros);
  }
  putchar(']');
}
