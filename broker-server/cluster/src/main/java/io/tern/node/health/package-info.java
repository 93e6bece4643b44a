/** The watchdog: whether this node makes progress, and what it does if not. */
@NullMarked
package io.tern.node.health;

import org.jspecify.annotations.NullMarked;
