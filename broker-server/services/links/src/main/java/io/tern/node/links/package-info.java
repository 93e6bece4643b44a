/** Remotes, which are other SQS servers, and the links that move messages to and from them. */
@NullMarked
package io.tern.node.links;

import org.jspecify.annotations.NullMarked;
