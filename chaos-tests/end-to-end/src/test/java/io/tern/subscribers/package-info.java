/** What users see of the subscriptions that a topic keeps in subscriber lists. */
@NullMarked
package io.tern.subscribers;

import org.jspecify.annotations.NullMarked;
