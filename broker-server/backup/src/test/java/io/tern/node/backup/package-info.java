@NullMarked
package io.tern.node.backup;

import org.jspecify.annotations.NullMarked;
