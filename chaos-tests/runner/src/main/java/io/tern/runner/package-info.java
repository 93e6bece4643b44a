/** Runs the tests of all modules in one pool of JVMs, and reports on them. See decision 0107. */
@NullMarked
package io.tern.runner;

import org.jspecify.annotations.NullMarked;
