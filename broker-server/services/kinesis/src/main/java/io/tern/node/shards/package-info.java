/** The replicated state of shards: pure rules, and the rows and segments that they write. */
@NullMarked
package io.tern.node.shards;

import org.jspecify.annotations.NullMarked;
