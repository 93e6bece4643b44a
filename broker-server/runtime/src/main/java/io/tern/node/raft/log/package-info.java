/** The files of a Raft log, of its vote and of its members, and for how long they are kept. */
@NullMarked
package io.tern.node.raft.log;

import org.jspecify.annotations.NullMarked;
