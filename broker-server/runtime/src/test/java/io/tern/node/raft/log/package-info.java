@NullMarked
package io.tern.node.raft.log;

import org.jspecify.annotations.NullMarked;
