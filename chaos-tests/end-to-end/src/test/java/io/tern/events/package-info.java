/** Schedules, event buses and rules on real nodes. */
@NullMarked
package io.tern.events;

import org.jspecify.annotations.NullMarked;
