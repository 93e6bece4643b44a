/** The node's disk: its probe, its reserve, and freeing its space. */
@NullMarked
package io.tern.node.raft.disk;

import org.jspecify.annotations.NullMarked;
