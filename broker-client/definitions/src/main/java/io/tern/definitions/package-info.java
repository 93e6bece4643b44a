/** Reads, applies and writes definitions files, for the command and for {@code tern serve}. */
@NullMarked
package io.tern.definitions;

import org.jspecify.annotations.NullMarked;
