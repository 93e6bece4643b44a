/** Reservations of heap for the work of connectors and tables. */
@NullMarked
package io.tern.node.memory;

import org.jspecify.annotations.NullMarked;
