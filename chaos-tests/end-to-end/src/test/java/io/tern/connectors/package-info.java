/** Bucket events, functions and Firehose together, with real object stores. */
@NullMarked
package io.tern.connectors;

import org.jspecify.annotations.NullMarked;
