/** Inputs for everything that the project parses itself, for make suite NAME=fuzz. */
@NullMarked
package io.tern.fuzz;

import org.jspecify.annotations.NullMarked;
