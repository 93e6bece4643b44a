/** The trail of recent changes, which the cluster stores and every node can list. */
@NullMarked
package io.tern.node.audit;

import org.jspecify.annotations.NullMarked;
