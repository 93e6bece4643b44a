/** Planners: where replicas and leaders should be. Pure, and called by no machine. */
@NullMarked
package io.tern.state.placement;

import org.jspecify.annotations.NullMarked;
