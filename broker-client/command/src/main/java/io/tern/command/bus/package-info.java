/** The commands of {@code tern bus}. */
@NullMarked
package io.tern.command.bus;

import org.jspecify.annotations.NullMarked;
