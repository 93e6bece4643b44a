/** The operations of Kinesis Data Streams. */
@NullMarked
package io.tern.node.kinesis;

import org.jspecify.annotations.NullMarked;
