/** Tests of the package of the same name. */
@NullMarked
package io.tern.node.backup;

import org.jspecify.annotations.NullMarked;
