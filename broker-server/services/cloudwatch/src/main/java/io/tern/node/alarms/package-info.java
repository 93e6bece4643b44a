/** Metric alarms: their definitions, evaluation, state, history and actions. */
@NullMarked
package io.tern.node.alarms;

import org.jspecify.annotations.NullMarked;
