/** The component for queues: long polls, bodies, move tasks, and their calls and readings. */
@NullMarked
package io.tern.node.queues;

import org.jspecify.annotations.NullMarked;
