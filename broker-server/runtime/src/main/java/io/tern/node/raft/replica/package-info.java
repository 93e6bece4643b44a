/** One replica as Ratis's state machine: it applies entries and reports terms. */
@NullMarked
package io.tern.node.raft.replica;

import org.jspecify.annotations.NullMarked;
