/** The Raft port: who may call it, and how entries and heartbeats are sent. */
@NullMarked
package io.tern.node.raft.transport;

import org.jspecify.annotations.NullMarked;
