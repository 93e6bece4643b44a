/** {@code tern import} and {@code tern export}. */
@NullMarked
package io.tern.command.imports;

import org.jspecify.annotations.NullMarked;
