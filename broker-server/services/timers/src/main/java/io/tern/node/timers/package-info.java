/** Fires timers and sends pending deliveries at the leaders of partitions. */
@NullMarked
package io.tern.node.timers;

import org.jspecify.annotations.NullMarked;
