// Sends second by second: an average hides the one second in which a node started or left.
#ifndef SQSLOAD_TIMELINE_H
#define SQSLOAD_TIMELINE_H

#include <stdint.h>

#include "histogram.h"

enum { TIMELINE_SECONDS = 3600 };  // what comes later counts in the last of them

struct second {
  uint64_t answers;
  double p99_micros;
  double p50_so_far_micros;  // from the beginning to the end of this second
};

struct timeline {
  int64_t start_nanos, first_answer_nanos;
  int ended;  // seconds
  struct second seconds[TIMELINE_SECONDS];
  struct histogram current, so_far;
};

// An answer counts in the second in which it came.
void timeline_add(struct timeline *timeline, int64_t nanos, int64_t latency_nanos);

// Ends the second that is under way.
void timeline_end_second(struct timeline *timeline);

// As further members of a JSON object.
void timeline_print(const struct timeline *timeline);

#endif
