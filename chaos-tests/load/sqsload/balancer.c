// The connections of an endpoint that is away are spread evenly over the others, and come back with it.
#include "balancer.h"

#include <unistd.h>

void balancer_read(struct balancer *balancer) {
  char text[256];
  ssize_t got = read(STDIN_FILENO, text, sizeof text);
  balancer->ended = got <= 0;
  for (ssize_t i = 0; i < got; i++) {
    if (text[i] == '\n') balancer->column = 0;
    else if (balancer->column < MAX_ENDPOINTS) balancer->away[balancer->column++] = text[i] == '0';
  }
}

int balancer_choose(const struct balancer *balancer, int endpoint_count, int index) {
  int own = index % endpoint_count;
  if (!balancer->away[own]) return own;
  int ready[MAX_ENDPOINTS], count = 0;
  for (int i = 0; i < endpoint_count; i++) {
    if (!balancer->away[i]) ready[count++] = i;
  }
  return count ? ready[index / endpoint_count % count] : own;
}
