@NullMarked
package io.tern.node.raft.segments;

import org.jspecify.annotations.NullMarked;
