/** The console in a real browser, against real nodes. */
@NullMarked
package io.tern.console;

import org.jspecify.annotations.NullMarked;
