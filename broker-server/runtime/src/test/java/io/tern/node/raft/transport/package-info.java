@NullMarked
package io.tern.node.raft.transport;

import org.jspecify.annotations.NullMarked;
