/** Corrections for defects of Ratis; RATIS.md in this module lists them. */
@NullMarked
package io.tern.node.raft.workarounds;

import org.jspecify.annotations.NullMarked;
