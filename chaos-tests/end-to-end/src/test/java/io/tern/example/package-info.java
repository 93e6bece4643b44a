/** A small service that exists only in tests: the model for adding a real one. */
@NullMarked
package io.tern.example;

import org.jspecify.annotations.NullMarked;
