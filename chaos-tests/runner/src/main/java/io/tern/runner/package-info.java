/**
 * Runs the tests of all modules in one pool of JVMs, and reports on them. See
 * docs/design/testing.md.
 */
@NullMarked
package io.tern.runner;

import org.jspecify.annotations.NullMarked;
