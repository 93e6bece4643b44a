@NullMarked
package io.tern.node.raft.checkpoints;

import org.jspecify.annotations.NullMarked;
