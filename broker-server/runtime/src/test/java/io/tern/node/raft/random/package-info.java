@NullMarked
package io.tern.node.raft.random;

import org.jspecify.annotations.NullMarked;
