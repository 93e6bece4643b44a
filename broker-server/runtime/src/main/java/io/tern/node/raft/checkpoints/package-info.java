/** A replica's checkpoints: where they are, when one is due, and how one is fetched. */
@NullMarked
package io.tern.node.raft.checkpoints;

import org.jspecify.annotations.NullMarked;
