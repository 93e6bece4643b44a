/** Firehose with AWS's SDK. */
@NullMarked
package io.tern.conformance.firehose;

import org.jspecify.annotations.NullMarked;
