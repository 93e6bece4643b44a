// Signs with OpenSSL; the key of a day and a service is derived once.
#include "signature.h"

#include <openssl/hmac.h>
#include <openssl/sha.h>
#include <stdio.h>
#include <string.h>

#include "http.h"

typedef unsigned char digest[SHA256_DIGEST_LENGTH];

static void write_hex(char out[SIGNATURE_TEXT_BYTES], const digest bytes) {
  for (size_t i = 0; i < sizeof(digest); i++) {
    out[2 * i] = "0123456789abcdef"[bytes[i] >> 4];
    out[2 * i + 1] = "0123456789abcdef"[bytes[i] & 15];
  }
  out[2 * sizeof(digest)] = 0;
}

static void write_hash(char out[SIGNATURE_TEXT_BYTES], const char *text, size_t bytes) {
  digest hash;
  SHA256((const unsigned char *)text, bytes, hash);
  write_hex(out, hash);
}

static void mac(digest out, const void *key, size_t key_bytes, const char *text, size_t bytes) {
  HMAC(EVP_sha256(), key, (int)key_bytes, (const unsigned char *)text, bytes, out, NULL);
}

static const unsigned char *key_of(const char *scope) {
  static char derived_for[64];
  static digest key;
  if (strcmp(derived_for, scope)) {
    mac(key, "AWS4test", strlen("AWS4test"), scope, strcspn(scope, "/"));
    for (const char *slash = strchr(scope, '/'); slash; slash = strchr(slash + 1, '/')) {
      mac(key, key, sizeof key, slash + 1, strcspn(slash + 1, "/"));
    }
    snprintf(derived_for, sizeof derived_for, "%s", scope);
  }
  return key;
}

void signature_write(char out[SIGNATURE_TEXT_BYTES], const char *service, const char *date, const char *headers,
                     const char *names, const char *body, size_t body_bytes) {
  char scope[64], hash[SIGNATURE_TEXT_BYTES], text[2 * HTTP_MAX_HEADER_BYTES];
  snprintf(scope, sizeof scope, "%.8s/us-east-1/%s/aws4_request", date, service);
  write_hash(hash, body, body_bytes);
  snprintf(text, sizeof text, "POST\n/\n\n%s\n%s\n%s", headers, names, hash);
  write_hash(hash, text, strlen(text));
  snprintf(text, sizeof text, "AWS4-HMAC-SHA256\n%s\n%s\n%s", date, scope, hash);
  digest signature;
  mac(signature, key_of(scope), sizeof(digest), text, strlen(text));
  write_hex(out, signature);
}
