/** The packages, installed on empty machines as docs/start/install.md prints it. */
@NullMarked
package io.tern.packages;

import org.jspecify.annotations.NullMarked;
