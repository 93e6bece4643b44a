/** Inputs for everything that the project parses itself, for make fuzz. */
@NullMarked
package io.tern.fuzz;

import org.jspecify.annotations.NullMarked;
