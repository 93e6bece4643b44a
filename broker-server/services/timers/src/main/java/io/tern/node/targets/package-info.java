/** What schedules and rules deliver to: addresses, permissions, sending and retries. */
@NullMarked
package io.tern.node.targets;

import org.jspecify.annotations.NullMarked;
