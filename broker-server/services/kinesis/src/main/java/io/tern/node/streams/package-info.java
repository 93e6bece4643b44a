/** Streams in a node: their definitions, writing and reading records, and the tasks of leaders. */
@NullMarked
package io.tern.node.streams;

import org.jspecify.annotations.NullMarked;
