/** The commands that follow a message. */
@NullMarked
package io.tern.command.trace;

import org.jspecify.annotations.NullMarked;
