/**
 * What each account uses: the replicated counters of its calls, and its sizes beside its limits.
 */
@NullMarked
package io.tern.node.accounts;

import org.jspecify.annotations.NullMarked;
