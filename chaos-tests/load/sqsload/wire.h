// Connections with or without TLS, named by their sockets. Reading and writing behave as read(2) and write(2).
#ifndef SQSLOAD_WIRE_H
#define SQSLOAD_WIRE_H

#include <sys/types.h>

#include "options.h"

// A connected socket with Nagle's delay off, or -1. SSL_CERT_FILE names the authority of an https endpoint.
int wire_connect(const struct endpoint *endpoint);

ssize_t wire_read(int fd, char *buffer, size_t bytes);
ssize_t wire_write(int fd, const char *buffer, size_t bytes);
void wire_close(int fd);

#endif
