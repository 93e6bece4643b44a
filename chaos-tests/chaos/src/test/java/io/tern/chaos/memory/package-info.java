/** Whether clients can fill the memory of nodes: they must not, with anything. */
@NullMarked
package io.tern.chaos.memory;

import org.jspecify.annotations.NullMarked;
