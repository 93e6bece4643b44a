@NullMarked
package io.tern.node.raft.recovery;

import org.jspecify.annotations.NullMarked;
