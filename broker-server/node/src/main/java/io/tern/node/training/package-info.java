/** The clients under whose load a JVM learns what is hot in a node, when its AOT cache is made. */
@NullMarked
package io.tern.node.training;

import org.jspecify.annotations.NullMarked;
