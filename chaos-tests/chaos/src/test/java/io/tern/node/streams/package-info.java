/** Tests of the package of the same name. */
@NullMarked
package io.tern.node.streams;

import org.jspecify.annotations.NullMarked;
