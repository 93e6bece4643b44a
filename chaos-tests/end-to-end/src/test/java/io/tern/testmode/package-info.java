/** A node in test mode, as a test suite uses it. */
@NullMarked
package io.tern.testmode;

import org.jspecify.annotations.NullMarked;
