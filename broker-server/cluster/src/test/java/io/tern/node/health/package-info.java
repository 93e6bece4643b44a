/** Tests of the watchdog. */
@NullMarked
package io.tern.node.health;

import org.jspecify.annotations.NullMarked;
