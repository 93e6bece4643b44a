/** From a fresh clone to a node, and to a program that uses the Java client. */
@NullMarked
package io.tern.setup;

import org.jspecify.annotations.NullMarked;
