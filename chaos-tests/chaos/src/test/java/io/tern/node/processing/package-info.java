/** Tests of the package of the same name. */
@NullMarked
package io.tern.node.processing;

import org.jspecify.annotations.NullMarked;
