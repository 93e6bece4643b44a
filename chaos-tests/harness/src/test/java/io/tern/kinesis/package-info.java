/** Kinesis on real nodes, with AWS's clients. */
@NullMarked
package io.tern.kinesis;

import org.jspecify.annotations.NullMarked;
