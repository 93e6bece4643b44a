// relay: a network's delay on loopback, without root or netem. It listens on ports of 127.0.0.2, and passes each
// connection on to the same port of 127.0.0.1, with a fixed delay in each direction. network.py starts it.
#define _GNU_SOURCE
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <time.h>
#include <unistd.h>

enum { MAX_PORTS = 16, CHUNKS = 32, CHUNK_BYTES = 65536, NANOS_A_SECOND = 1000000000 };

struct chunk {
  int64_t due_nanos;
  ssize_t bytes;  // not above 0 at the end of the input
  char data[CHUNK_BYTES];
};

// Half of a connection, with a ring of what is on its way. While the ring is full, the sender has to wait.
struct direction {
  int from, to;
  struct chunk chunks[CHUNKS];
};

static int64_t delay_nanos;

static void require(bool done, const char *what) {
  if (done) return;
  perror(what);
  exit(2);
}

static int64_t now_nanos(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return (int64_t)time.tv_sec * NANOS_A_SECOND + time.tv_nsec;
}

// Goes on reading while earlier chunks wait, so that delays do not add up.
static void *forward(void *argument) {
  struct direction *direction = argument;
  uint64_t received = 0, sent = 0;
  for (bool reading = true;;) {
    struct chunk *oldest = sent < received ? &direction->chunks[sent % CHUNKS] : NULL;
    int64_t nanos = oldest ? oldest->due_nanos - now_nanos() : 0;
    if (oldest && nanos <= 0) {
      if (oldest->bytes <= 0) break;
      if (send(direction->to, oldest->data, (size_t)oldest->bytes, MSG_NOSIGNAL) != oldest->bytes) break;
      sent++;
      continue;
    }
    struct pollfd input = {.fd = reading && received - sent < CHUNKS ? direction->from : -1, .events = POLLIN};
    struct timespec wait = {nanos / NANOS_A_SECOND, nanos % NANOS_A_SECOND};
    if (oldest && ppoll(&input, 1, &wait, NULL) <= 0) continue;
    struct chunk *newest = &direction->chunks[received++ % CHUNKS];
    newest->bytes = read(direction->from, newest->data, CHUNK_BYTES);
    newest->due_nanos = now_nanos() + delay_nanos;
    reading = newest->bytes > 0;
  }
  shutdown(direction->to, SHUT_WR);
  close(direction->from);
  close(direction->to);
  free(direction);
  return NULL;
}

static void start_direction(int from, int to) {
  struct direction *direction = malloc(sizeof *direction);
  require(direction, "relay: malloc");
  direction->from = dup(from);
  direction->to = dup(to);
  require(direction->from >= 0 && direction->to >= 0, "relay: dup");
  setsockopt(to, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
  pthread_t thread;
  require(!pthread_create(&thread, NULL, forward, direction), "relay: pthread_create");
  pthread_detach(thread);
}

static struct sockaddr_in address_of(uint32_t host, const char *port) {
  return (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(atoi(port)), .sin_addr = {htonl(host)}};
}

static int listen_on(const char *port) {
  struct sockaddr_in address = address_of(INADDR_LOOPBACK + 1, port);
  int fd = socket(AF_INET, SOCK_STREAM, 0);
  setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
  require(!bind(fd, (struct sockaddr *)&address, sizeof address) && !listen(fd, SOMAXCONN), "relay: listen");
  return fd;
}

static void accept_one(int listener, const char *port) {
  struct sockaddr_in address = address_of(INADDR_LOOPBACK, port);
  int caller = accept(listener, NULL, NULL), node = socket(AF_INET, SOCK_STREAM, 0);
  require(caller >= 0 && node >= 0, "relay: accept");
  if (!connect(node, (struct sockaddr *)&address, sizeof address)) {
    start_direction(caller, node);
    start_direction(node, caller);
  }
  close(caller);
  close(node);
}

int main(int argc, char **argv) {
  int count = argc - 2;
  if (count < 1 || count > MAX_PORTS) {
    fputs("usage: relay ONE_WAY_MICROSECONDS PORT...\n", stderr);
    return 2;
  }
  delay_nanos = atol(argv[1]) * 1000;
  // A network does not wait for a core. Without this priority, the delay grows on a busy machine.
  if (sched_setscheduler(0, SCHED_FIFO, &(struct sched_param){.sched_priority = 1})) perror("relay: no real-time priority");
  prctl(PR_SET_TIMERSLACK, 1);
  char **ports = argv + 2;
  struct pollfd listeners[MAX_PORTS];
  for (int i = 0; i < count; i++) listeners[i] = (struct pollfd){.fd = listen_on(ports[i]), .events = POLLIN};
  for (;;) {
    require(poll(listeners, (nfds_t)count, -1) > 0, "relay: poll");
    for (int i = 0; i < count; i++) {
      if (listeners[i].revents) accept_one(listeners[i].fd, ports[i]);
    }
  }
}
