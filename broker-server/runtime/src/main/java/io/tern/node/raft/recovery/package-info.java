/** Verifies replicas at a start, heals damaged ones, and prepares restored ones. */
@NullMarked
package io.tern.node.raft.recovery;

import org.jspecify.annotations.NullMarked;
