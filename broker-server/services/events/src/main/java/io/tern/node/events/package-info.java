/** EventBridge: buses, rules, targets, and the matching of events. */
@NullMarked
package io.tern.node.events;

import org.jspecify.annotations.NullMarked;
