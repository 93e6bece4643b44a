@NullMarked
package io.tern.node.links;

import org.jspecify.annotations.NullMarked;
