// Signature Version 4, by the key "test" with the secret "test". Every server gets signed requests.
#ifndef SQSLOAD_SIGNATURE_H
#define SQSLOAD_SIGNATURE_H

#include <stddef.h>

enum { SIGNATURE_TEXT_BYTES = 65 };

// The signature of a POST to "/". `headers` are canonical lines, `names` their names joined by semicolons.
void signature_write(char out[SIGNATURE_TEXT_BYTES], const char *service, const char *date, const char *headers,
                     const char *names, const char *body, size_t body_bytes);

#endif
