/** What {@link io.tern.fuzz} needs from inside this package. */
@NullMarked
package io.tern.definitions;

import org.jspecify.annotations.NullMarked;
