/** The replicated state of timers and pending deliveries. It is deterministic. */
@NullMarked
package io.tern.node.timerstore;

import org.jspecify.annotations.NullMarked;
