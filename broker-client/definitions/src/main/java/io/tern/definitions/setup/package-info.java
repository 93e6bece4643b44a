/** The calls that create or change one resource, for definitions files and for commands. */
@NullMarked
package io.tern.definitions.setup;

import org.jspecify.annotations.NullMarked;
