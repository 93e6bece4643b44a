/** {@code tern stream}: Kinesis streams and their records. */
@NullMarked
package io.tern.command.stream;

import org.jspecify.annotations.NullMarked;
