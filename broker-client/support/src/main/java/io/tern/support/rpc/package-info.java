/** Blocking calls to a cluster: endpoints, the connection, names, and refusals in words. */
@NullMarked
package io.tern.support.rpc;

import org.jspecify.annotations.NullMarked;
