/** EventBridge Scheduler: groups in the catalogue, and schedules in the timer store. */
@NullMarked
package io.tern.node.scheduler;

import org.jspecify.annotations.NullMarked;
