/** The runtime of a partition: term, batcher, outbox, forwarding. It knows no component. */
@NullMarked
package io.tern.node.partition;

import org.jspecify.annotations.NullMarked;
