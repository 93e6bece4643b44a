/** The gate for compiler warnings, Error Prone and NullAway. */
@NullMarked
package io.tern.lint;

import org.jspecify.annotations.NullMarked;
