/** What {@link io.tern.fuzz} needs from inside this package. */
@NullMarked
package io.tern.command.imports;

import org.jspecify.annotations.NullMarked;
