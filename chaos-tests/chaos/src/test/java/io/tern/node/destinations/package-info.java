/** Tests of the package of the same name. */
@NullMarked
package io.tern.node.destinations;

import org.jspecify.annotations.NullMarked;
