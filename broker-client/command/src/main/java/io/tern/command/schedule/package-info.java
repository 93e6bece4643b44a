/** The commands of {@code tern schedule}. */
@NullMarked
package io.tern.command.schedule;

import org.jspecify.annotations.NullMarked;
