/** The replicated store of metric data: its machine, keys and limits. */
@NullMarked
package io.tern.node.metricstore;

import org.jspecify.annotations.NullMarked;
