/**
 * A model of healing while members change. The simulator of the cluster takes Raft by its
 * guarantees; this one has votes, appends and joint members, for those guarantees are in question.
 */
@NullMarked
package io.tern.simulator.healing;

import org.jspecify.annotations.NullMarked;
