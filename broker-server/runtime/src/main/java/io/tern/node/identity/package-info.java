/** What nodes state about themselves on both of their ports, and whom they refuse. */
@NullMarked
package io.tern.node.identity;

import org.jspecify.annotations.NullMarked;
