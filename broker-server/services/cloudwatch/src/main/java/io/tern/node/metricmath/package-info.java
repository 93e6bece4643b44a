/** Statistics, metric math and search expressions. It does no input or output. */
@NullMarked
package io.tern.node.metricmath;

import org.jspecify.annotations.NullMarked;
