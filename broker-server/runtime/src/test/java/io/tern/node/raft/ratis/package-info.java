@NullMarked
package io.tern.node.raft.ratis;

import org.jspecify.annotations.NullMarked;
