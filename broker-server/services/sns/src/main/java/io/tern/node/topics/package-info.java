/** The component for topics: matching, rendering of notifications, replays. */
@NullMarked
package io.tern.node.topics;

import org.jspecify.annotations.NullMarked;
