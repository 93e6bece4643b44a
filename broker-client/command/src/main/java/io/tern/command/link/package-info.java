/** The commands {@code tern remote} and {@code tern link}. */
@NullMarked
package io.tern.command.link;

import org.jspecify.annotations.NullMarked;
