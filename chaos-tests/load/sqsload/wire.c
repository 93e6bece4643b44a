// Sockets, and OpenSSL around those of https endpoints.
#include "wire.h"

#include <errno.h>
#include <netinet/tcp.h>
#include <openssl/ssl.h>
#include <sys/socket.h>
#include <unistd.h>

enum { MAX_SOCKETS = 2 * MAX_CONNECTIONS };

static SSL *tls_of[MAX_SOCKETS];

static bool shake_hands(int fd) {
  static SSL_CTX *context;
  if (!context) {
    context = SSL_CTX_new(TLS_client_method());
    if (!context || !SSL_CTX_set_default_verify_paths(context)) die("TLS cannot be set up");
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER, NULL);
  }
  tls_of[fd] = SSL_new(context);
  return tls_of[fd] && SSL_set_fd(tls_of[fd], fd) && SSL_connect(tls_of[fd]) == 1;
}

int wire_connect(const struct endpoint *endpoint) {
  int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (fd < 0) return -1;
  if (fd >= MAX_SOCKETS) die("too many sockets");
  int on = 1;
  setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  bool connected = connect(fd, (const struct sockaddr *)&endpoint->address, sizeof endpoint->address) == 0;
  if (connected && (!endpoint->tls || shake_hands(fd))) return fd;
  wire_close(fd);
  return -1;
}

static ssize_t as_of_a_socket(SSL *tls, int result) {
  if (result > 0) return result;
  int error = SSL_get_error(tls, result);
  errno = error == SSL_ERROR_WANT_READ || error == SSL_ERROR_WANT_WRITE ? EAGAIN : ECONNRESET;
  return error == SSL_ERROR_ZERO_RETURN ? 0 : -1;
}

ssize_t wire_read(int fd, char *buffer, size_t bytes) {
  SSL *tls = tls_of[fd];
  return tls ? as_of_a_socket(tls, SSL_read(tls, buffer, (int)bytes)) : read(fd, buffer, bytes);
}

ssize_t wire_write(int fd, const char *buffer, size_t bytes) {
  SSL *tls = tls_of[fd];
  return tls ? as_of_a_socket(tls, SSL_write(tls, buffer, (int)bytes)) : write(fd, buffer, bytes);
}

void wire_close(int fd) {
  SSL_free(tls_of[fd]);
  tls_of[fd] = NULL;
  close(fd);
}
