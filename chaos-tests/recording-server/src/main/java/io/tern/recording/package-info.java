/** The HTTP server that stands for webhooks, buckets and other outside systems in tests. */
@NullMarked
package io.tern.recording;

import org.jspecify.annotations.NullMarked;
