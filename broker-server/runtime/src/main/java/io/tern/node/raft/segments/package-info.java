/** The segment files of streams: catching up, repairs, scrubbing and the quota. */
@NullMarked
package io.tern.node.raft.segments;

import org.jspecify.annotations.NullMarked;
