/** Tests of {@code io.tern.command.cluster}. */
@NullMarked
package io.tern.command.cluster;

import org.jspecify.annotations.NullMarked;
