// synccount: a library for LD_PRELOAD that counts a process's calls of fsync and fdatasync without slowing them.
// The count is the first eight bytes of the file that SYNC_COUNT_FILE names. sizes.py creates and reads that file.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

static uint64_t unshared_count;
static uint64_t *count = &unshared_count;
static int (*real_fsync)(int);
static int (*real_fdatasync)(int);

__attribute__((constructor)) static void open_count(void) {
  real_fsync = dlsym(RTLD_NEXT, "fsync");
  real_fdatasync = dlsym(RTLD_NEXT, "fdatasync");
  const char *path = getenv("SYNC_COUNT_FILE");
  int fd = path ? open(path, O_RDWR) : -1;
  if (fd < 0) return;
  void *shared = mmap(NULL, sizeof *count, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  if (shared != MAP_FAILED) count = shared;
  close(fd);
}

int fsync(int fd) {
  __atomic_add_fetch(count, 1, __ATOMIC_RELAXED);
  return real_fsync(fd);
}

int fdatasync(int fd) {
  __atomic_add_fetch(count, 1, __ATOMIC_RELAXED);
  return real_fdatasync(fd);
}
