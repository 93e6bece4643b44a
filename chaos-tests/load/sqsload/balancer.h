// With --balanced, requests go where a load balancer would send them: to the endpoints that are ready.
// Which those are comes on standard input, a line such as "101" at each change.
#ifndef SQSLOAD_BALANCER_H
#define SQSLOAD_BALANCER_H

#include <stdbool.h>

#include "options.h"

struct balancer {
  bool away[MAX_ENDPOINTS];
  int column;  // in the line that is being read
  bool ended;  // standard input is at its end
};

// Reads what standard input has.
void balancer_read(struct balancer *balancer);

// The endpoint for the connection with that index: its own while that is ready, or while none is.
int balancer_choose(const struct balancer *balancer, int endpoint_count, int index);

#endif
