@NullMarked
package io.tern.node.raft.disk;

import org.jspecify.annotations.NullMarked;
