/** Following a message: the search of all queues, and the recording of what happens to messages. */
@NullMarked
package io.tern.node.trace;

import org.jspecify.annotations.NullMarked;
