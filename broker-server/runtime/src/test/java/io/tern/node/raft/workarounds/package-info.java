@NullMarked
package io.tern.node.raft.workarounds;

import org.jspecify.annotations.NullMarked;
