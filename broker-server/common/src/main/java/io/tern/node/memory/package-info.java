/** Reservations of heap for the work of connectors and tables, and maps of bounded size. */
@NullMarked
package io.tern.node.memory;

import org.jspecify.annotations.NullMarked;
