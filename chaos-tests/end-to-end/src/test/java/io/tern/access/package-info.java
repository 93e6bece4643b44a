/**
 * Who may do what, judged by programs of others: signatures by a published test suite and AWS's own
 * signer, policies by an evaluator that is not ours.
 */
@NullMarked
package io.tern.access;

import org.jspecify.annotations.NullMarked;
