/** Nodes restarted one after another while clients work: nobody is to notice. */
@NullMarked
package io.tern.chaos.restart;

import org.jspecify.annotations.NullMarked;
