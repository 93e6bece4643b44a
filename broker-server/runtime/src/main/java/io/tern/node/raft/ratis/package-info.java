/** Builds and configures the Ratis server, and translates its names, errors and metrics. */
@NullMarked
package io.tern.node.raft.ratis;

import org.jspecify.annotations.NullMarked;
