/** The commands for alarms. */
@NullMarked
package io.tern.command.alarm;

import org.jspecify.annotations.NullMarked;
