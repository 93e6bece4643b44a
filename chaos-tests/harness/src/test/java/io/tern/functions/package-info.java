/** Functions for mappings to call, and the tests of mappings that need a cluster of their own. */
@NullMarked
package io.tern.functions;

import org.jspecify.annotations.NullMarked;
