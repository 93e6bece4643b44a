/** Collects, writes and reads the data of CloudWatch metrics. */
@NullMarked
package io.tern.node.series;

import org.jspecify.annotations.NullMarked;
