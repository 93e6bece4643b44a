/** The shell: HTTP, gRPC, Ratis, partitions, their components and all wiring. */
@NullMarked
package io.tern.node;

import org.jspecify.annotations.NullMarked;
